package io.grove.cli.znode;

import io.grove.cli.Output;
import io.grove.cli.subtree.Subtree;
import io.grove.client.ScannedZnode;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Draws a subtree with lines. */
public record TreeText(Output output, boolean withData) {
    /** A znode with its children by name. */
    private record Branch(ScannedZnode znode, Map<String, Branch> children) {}

    public void draw(Subtree subtree) {
        Branch top = branches(subtree);
        output.line(line(subtree.top(), top));
        draw(top, "");
    }

    private static Branch branches(Subtree subtree) {
        Map<String, Branch> all = new LinkedHashMap<>();
        subtree.znodes().forEach((end, znode) -> {
            Branch branch = new Branch(znode, new LinkedHashMap<>());
            all.put(end, branch);
            if (!end.isEmpty()) {
                int slash = end.lastIndexOf('/');
                Branch parent = all.get(end.substring(0, slash));
                if (parent != null) {
                    parent.children().put(end.substring(slash + 1), branch);
                }
            }
        });
        Branch top = all.get("");
        if (top == null) {
            throw new IllegalStateException("a scan did not return its root");
        }
        return top;
    }

    private String line(String name, Branch branch) {
        String kind = Output.kind(branch.znode().stat());
        String remark = kind.equals("persistent") ? "" : "  (" + kind.toLowerCase(Locale.ROOT) + ")";
        byte[] data = branch.znode().data();
        boolean hasData = withData && data != null && data.length > 0;
        return name + remark + (hasData ? "  " + Output.forPeople(data) : "");
    }

    private void draw(Branch branch, String indent) {
        int left = branch.children().size();
        for (Map.Entry<String, Branch> child : branch.children().entrySet()) {
            boolean isLast = --left == 0;
            output.line(indent + (isLast ? "└── " : "├── ") + line(child.getKey(), child.getValue()));
            draw(child.getValue(), indent + (isLast ? "    " : "│   "));
        }
    }
}
