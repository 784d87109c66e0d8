// Reads the kind and size of a PNG or JPEG picture from its header.

type Picture = {type: 'png' | 'jpg'; width: number; height: number}

/** The markers of baseline, extended and progressive JPEG frames. */
const frameMarkers = [0xc0, 0xc1, 0xc2]

/**
 * Reads a PNG or JPEG image's type and dimensions, or returns null if its header has none. The image must have passed
 * `stripUploadMetadata`.
 */
export function measurePicture(bytes: Buffer): Picture | null {
  if (bytes.length >= 24 && bytes.toString('latin1', 12, 16) === 'IHDR')
    return {type: 'png', width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20)}
  for (let at = 2; at + 9 <= bytes.length && bytes[at] === 0xff; at += 2 + bytes.readUInt16BE(at + 2))
    if (frameMarkers.includes(bytes.readUInt8(at + 1)))
      return {type: 'jpg', width: bytes.readUInt16BE(at + 7), height: bytes.readUInt16BE(at + 5)}
  return null
}
