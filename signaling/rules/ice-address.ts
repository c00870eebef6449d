/** The syntax of a STUN or TURN server's address. It imports nothing, because an invitation's first screen needs it. */

/** The parts of `scheme:user:password@host:port?query`. Any text matches. */
export const iceAddressPattern =
  /^(?:(stuns?|turns?):)?(\/\/)?(?:(.*)@)?(\[[^\]]*\]|[^:?]*)(?::([^?]*))?(\?.*)?$/is;

export const iceHostOf = (address: string): string =>
  iceAddressPattern.exec(address.trim())?.[4]?.toLowerCase() ?? '';
