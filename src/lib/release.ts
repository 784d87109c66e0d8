// Frees buffer memory immediately. Otherwise the chunks of a large file stay until the next garbage collection, and the
// process never shrinks again.

const minReleaseBytes = 16 * 1024

/**
 * Frees the memory of a large byte array, which must not be used afterwards. A view into a larger buffer is left alone.
 */
export function releaseBuffer({buffer, byteLength}: Uint8Array): void {
  if (byteLength < minReleaseBytes || byteLength !== buffer.byteLength || !(buffer instanceof ArrayBuffer)) return
  if (buffer.resizable) buffer.resize(0)
  else buffer.transfer(0)
}

/**
 * Allocates bytes that `releaseBuffer` returns to the operating system. Ordinary buffers return to the allocator, which
 * may keep them.
 */
export const allocateReleasableBuffer = (size: number) => new Uint8Array(new ArrayBuffer(size, {maxByteLength: size}))
