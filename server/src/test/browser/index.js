/** All tests share a browser and three members. The order matters: the tree begins empty, grows, and members die. */
import "./texts.test.js";
import "./empty.test.js";
import "./pages.test.js";
import "./editing.test.js";
import "./users.test.js";
import "./access.test.js";
import "./tenants.test.js";
import "./truth.test.js";
import "./undelete.test.js";
import "./deleting.test.js";
import "./large.test.js";
import "./faults.test.js";
