/** Matches a JWT, a user's secret, and a key in PEM or base64. */
const SECRET = /eyJ[\w-]+\.[\w-]+\.|(^|[:=])grove-secret-|-----BEGIN |^(LS0tLS1CRUdJTi|M)[A-Za-z0-9+/]{60,}=*$/;
const LENGTH_MAX = 200;

/** Whether an argument looks like a credential, which the caller may have passed in the wrong place. */
export function isSecret(text: string): boolean {
  return SECRET.test(text);
}

/** Quotes an argument for a message, unless it looks like a credential. */
export function quote(text: string): string {
  return isSecret(text) ? "(a credential)" : JSON.stringify(text.slice(0, LENGTH_MAX));
}
