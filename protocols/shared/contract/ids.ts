/** Ids of members, replicas and clients. They derive from keys: a link that proved a key has proved all ids from it. */

declare const brand: unique symbol;
type Brand<T, Name extends string> = T & { readonly [brand]: Name };

/** 32 lowercase hex digits: the first 128 bits of SHA-256 of the member's Ed25519 public key. */
export type MemberId = Brand<string, 'MemberId'>;
/** A replica has the id of the member that runs it; a member runs at most one replica per epoch. */
export type ReplicaId = MemberId;
/** `<member>/<8 hex digits>`: one client session of a member. A reload starts a new session. */
export type ClientId = Brand<string, 'ClientId'>;

export const memberIdPattern = /^[0-9a-f]{32}$/;
const clientIdPattern = /^[0-9a-f]{32}\/[0-9a-f]{8}$/;

export const isMemberId = (text: string): text is MemberId => memberIdPattern.test(text);
export const isClientId = (text: string): text is ClientId => clientIdPattern.test(text);

/** Length in characters of every {@link MemberId}. */
export const memberIdLength = 32;

/** The member that owns session `client`: only this member's link may speak for it. */
export function ownerOf(client: ClientId): MemberId {
  return client.slice(0, memberIdLength) as MemberId;
}

/** The id of a client session. `nonce` must be 8 lowercase hex digits, new for each session. */
export function clientId(member: MemberId, nonce: string): ClientId {
  const id = `${member}/${nonce}`;
  if (!isClientId(id)) throw new Error(`not a client id: ${id}`);
  return id;
}
