package io.grove.comparison;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads how many bytes another JVM has allocated, including in threads that have exited. */
final class AllocatedBytes implements AutoCloseable {
    private final JMXConnector connector;

    private AllocatedBytes(JMXConnector connector) {
        this.connector = connector;
    }

    /** Starts the target JVM's local management agent, which then uses some of that JVM's memory. */
    @SuppressWarnings("BanJNDI") // The JMX address is trusted: it belongs to a member that this process has started.
    static AllocatedBytes of(long pid) throws Exception {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
        try {
            return new AllocatedBytes(
                    JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent())));
        } finally {
            machine.detach();
        }
    }

    /** Returns the bytes allocated since the JVM started. */
    long total() throws IOException, JMException {
        return (Long) connector
                .getMBeanServerConnection()
                .getAttribute(new ObjectName("java.lang:type=Threading"), "TotalThreadAllocatedBytes");
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
