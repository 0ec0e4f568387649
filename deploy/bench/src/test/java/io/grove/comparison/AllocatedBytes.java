package io.grove.comparison;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** The count that another Java VM keeps of the bytes that it has allocated, also in threads that have ended. */
final class AllocatedBytes implements AutoCloseable {
    private final JMXConnector connector;

    private AllocatedBytes(JMXConnector connector) {
        this.connector = connector;
    }

    /** Starts the local management agent of that VM, which then takes some of its memory. */
    @SuppressWarnings("BanJNDI") // The address is that of a member which this process has started.
    static AllocatedBytes of(long pid) throws Exception {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
        try {
            return new AllocatedBytes(
                    JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent())));
        } finally {
            machine.detach();
        }
    }

    /** The bytes since the start of the VM. Java knows them since 17.0.9. */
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
