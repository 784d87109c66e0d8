// Rejects SVG with links that is hidden inside binary files. LibreOffice detects a picture's format from its content.
// Any picture in a metafile or an old Office file could therefore really be an SVG, which can link to other files.
import {constants, gunzipSync} from 'node:zlib'
import {maxInflatedBytes} from '#lib/zip'
import {LinkedContentError} from './linked-content.ts'

const gzipSignature = '\x1f\x8b\x08'
/** The marks by which LibreOffice recognises SVG. */
const svgMark = /<svg|DOCTYPE.{0,256}svg/s
const possibleLink = /href\s*=|h\0r\0e\0f|<!(ENTITY|ATTLIST)|encoding\s*=\s*["'](?!(utf|UTF)-8)/

/** Rejects binary data that contains SVG with a possible link, whether the SVG is plain or compressed with gzip. */
export function rejectHiddenSvgLinks(bytes: Buffer): void {
  const text = bytes.toString('latin1')
  if (svgMark.test(text) && possibleLink.test(text)) throw new LinkedContentError()
  for (let at = text.indexOf(gzipSignature); at >= 0; at = text.indexOf(gzipSignature, at + 1))
    if (svgMark.test(inflateBeginning(bytes.subarray(at)))) throw new LinkedContentError()
}

/**
 * Inflates as much of the first 64 KB as is valid gzip. The end of the stream is unknown, and zlib returns nothing when it
 * meets invalid data, so the longest valid beginning is found by bisection.
 */
function inflateBeginning(bytes: Buffer): string {
  const options = {finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: maxInflatedBytes}
  let text = ''
  let validLength = 0
  for (let step = 32_768; step >= 1; step /= 2) {
    try {
      text = gunzipSync(bytes.subarray(0, validLength + step), options).toString('latin1', 0, 4096)
      validLength += step
    } catch {
      // This many bytes are not valid gzip. The next iteration tries fewer.
    }
  }
  return text
}
