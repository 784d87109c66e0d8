// Gives the memory of bytes back at once. Left to themselves, the pieces of a large file stay until the next collection,
// and the program never shrinks again.

const worthIt = 16 * 1024

/** They may be empty afterwards. A part of a larger piece of memory is left alone. */
export function release({buffer, byteLength}: Uint8Array): void {
  if (byteLength >= worthIt && byteLength === buffer.byteLength && buffer instanceof ArrayBuffer) buffer.transfer(0)
}
