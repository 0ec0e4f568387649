/** All tests, in one process, since they share an ensemble. The last one kills a member. */
import "./addresses.test.js";
import "./imports.test.js";
import "./lease.test.js";
import "./installed.test.js";
import "./recipes.test.js";
import "./locks.test.js";
import "./cache.test.js";
import "./continuing.test.js";
import "./sandbox.test.js";
import "./observing.test.js";
import "./process.test.js";
import "./client.test.js";
import "./root.test.js";
import "./tls.test.js";
import "./tokens.test.js";
import "./faults.test.js";
