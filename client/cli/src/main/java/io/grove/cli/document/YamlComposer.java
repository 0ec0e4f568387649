package io.grove.cli.document;

import io.grove.cli.document.Node.Field;
import io.grove.cli.document.Node.Kind;
import io.grove.cli.document.Node.Mapping;
import io.grove.cli.document.Node.Scalar;
import io.grove.cli.document.Node.Sequence;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.comments.CommentLine;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.Parser;

/**
 * Converts each node as SnakeYAML completes it. SnakeYAML resolves aliases and merge keys, but limits neither nesting
 * nor merging, and never returns from a mapping that merges itself. Not thread-safe.
 */
final class YamlComposer extends Composer {
    /** The spellings of null. */
    static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    /** The limit on fields that merge keys may copy. Without it, a short document could exhaust the heap. */
    private static final int MERGED_FIELDS_MAX = 2_000_000;

    private final IdentityHashMap<org.snakeyaml.engine.v2.nodes.Node, Node> converted = new IdentityHashMap<>();
    private int depth;
    private long mergedFields;

    YamlComposer(LoadSettings settings, Parser parser) {
        super(settings, parser);
    }

    /** The line of a mark, from 1. */
    static int line(Optional<Mark> mark) {
        return mark.map(Mark::getLine).orElse(0) + 1;
    }

    Node nextDocument() {
        Node document = converted(next());
        converted.clear();
        return document;
    }

    @Override
    protected ScalarNode composeScalarNode(Optional<Anchor> anchor, List<CommentLine> comments) {
        ScalarNode node = (ScalarNode) super.composeScalarNode(anchor, comments);
        int line = line(node.getStartMark());
        Kind kind = switch (name(node.getTag())) {
            case "!!str", "!!int", "!!float", "!!bool", "!!timestamp", "!!merge" -> Kind.TEXT;
            case "!!null" -> Kind.NOTHING;
            case "!!binary" -> Kind.BINARY;
            default -> throw unsupported(node.getTag(), line);
        };
        if (kind == Kind.NOTHING && !NULLS.contains(node.getValue())) {
            throw new DocumentException(line, "the tag !!null is on a value that is not null");
        }
        converted.put(node, new Scalar(line, node.getValue(), kind));
        return node;
    }

    @Override
    protected SequenceNode composeSequenceNode(Optional<Anchor> anchor) {
        int line = descend();
        SequenceNode node = super.composeSequenceNode(anchor);
        depth--;
        if (!node.getTag().equals(Tag.SEQ)) {
            throw unsupported(node.getTag(), line);
        }
        converted.put(
                node,
                new Sequence(line, node.getValue().stream().map(this::converted).toList()));
        return node;
    }

    @Override
    protected MappingNode composeMappingNode(Optional<Anchor> anchor) {
        int line = descend();
        MappingNode node = (MappingNode) super.composeMappingNode(anchor);
        depth--;
        if (!node.getTag().equals(Tag.MAP) && !node.getTag().equals(Tag.SET)) {
            throw unsupported(node.getTag(), line);
        }
        converted.put(
                node,
                new Mapping(line, node.getValue().stream().map(this::field).toList()));
        return node;
    }

    /** Checks a merge key before SnakeYAML resolves it. */
    @Override
    protected void composeMappingChildren(List<NodeTuple> children, MappingNode node) {
        boolean hasMergeKey = node.hasMergeTag();
        super.composeMappingChildren(children, node);
        if (!children.getLast().getKeyNode().getTag().equals(Tag.MERGE)) {
            return;
        }
        Field merge = field(children.getLast());
        if (hasMergeKey) {
            throw merge.key().wrong("the merge key << occurs twice; merge a list, as in <<: [*a, *b]");
        }
        for (Node source : merge.value() instanceof Sequence list ? list.items() : List.of(merge.value())) {
            if (!(source instanceof Mapping mapping)) {
                throw merge.key()
                        .wrong("the merge key << requires a mapping or a list of mappings; quote it to use it as a"
                                + " name");
            }
            mergedFields += mapping.fields().size() + 1;
        }
        if (mergedFields > MERGED_FIELDS_MAX) {
            throw merge.key().wrong("merge keys copy more than " + MERGED_FIELDS_MAX + " names");
        }
    }

    /** Enters the collection that begins next, and returns its line. */
    private int descend() {
        int line = line(parser.peekEvent().getStartMark());
        Node.requireDepth(++depth, line);
        return line;
    }

    private Field field(NodeTuple tuple) {
        Node key = converted(tuple.getKeyNode());
        if (!(key instanceof Scalar name) || name.kind() == Kind.BINARY) {
            throw key.wrong("a key must be a string; quote it if it begins with { or [");
        }
        return new Field(name, converted(tuple.getValueNode()));
    }

    /** Only an alias inside its own anchor can refer to a node that is not complete yet. */
    private Node converted(org.snakeyaml.engine.v2.nodes.Node node) {
        Node known = converted.get(node);
        if (known == null) {
            throw new DocumentException(
                    line(node.getStartMark()),
                    "the alias *" + node.getAnchor().orElseThrow() + " is inside the value that it refers to");
        }
        return known;
    }

    private static String name(Tag tag) {
        return tag.getValue().replace(Tag.PREFIX, "!!");
    }

    private static DocumentException unsupported(Tag tag, int line) {
        return new DocumentException(
                line, "the tag " + name(tag) + " is not supported here; quote a string that begins with !");
    }
}
