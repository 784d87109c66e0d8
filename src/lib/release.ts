// Gives the memory of bytes back at once. Left to themselves, the pieces of a large file stay until the next collection,
// and the program never shrinks again.

const worthIt = 16 * 1024

/** They may be empty afterwards. A part of a larger piece of memory is left alone. */
export function release({buffer, byteLength}: Uint8Array): void {
  if (byteLength < worthIt || byteLength !== buffer.byteLength || !(buffer instanceof ArrayBuffer)) return
  if (buffer.resizable) buffer.resize(0)
  else buffer.transfer(0)
}

/** Bytes that `release` gives back to the system. Ordinary ones go back to the allocator, which may keep them. */
export const releasableBytes = (size: number) => new Uint8Array(new ArrayBuffer(size, {maxByteLength: size}))
