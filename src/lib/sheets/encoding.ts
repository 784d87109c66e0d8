// Finds the encoding of a text file from its bytes.
import {isUtf8} from 'node:buffer'
import type {Cell} from './cell.ts'

const replacement = '\ufffd'
const looked = 1024 * 1024

/** By its byte order mark or, without one, by the high bytes of Latin and Thai letters in every second place. */
export function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  const head = bytes.subarray(0, 512)
  const highAt = (place: number) =>
    head.filter((byte, at) => at % 2 === place && (byte === 0 || byte === 0x0e)).length > head.length * 0.45
  if (highAt(1)) return 'utf-16le'
  return highAt(0) ? 'utf-16be' : null
}

const decoderFor = (bytes: Uint8Array) =>
  new TextDecoder(utf16Of(bytes) ?? (isMostlyUtf8(bytes) ? 'utf-8' : 'windows-874'))

/** UTF-16, UTF-8 or Windows-874. Bytes that are no text become U+FFFD. */
export const decodeText = (bytes: Uint8Array): string => decoderFor(bytes).decode(bytes)

const pieceBytes = 32 * 1024

/** The same text in pieces of whole lines, so that a large file never stands in memory as text. */
export function* textPieces(bytes: Uint8Array): Generator<string, undefined> {
  const decoder = decoderFor(bytes)
  let rest = ''
  for (let at = 0; at < bytes.length; at += pieceBytes) {
    const text = decoder.decode(bytes.subarray(at, at + pieceBytes), {stream: true})
    const end = text.lastIndexOf('\n') + 1
    if (end > 0) yield rest + text.slice(0, end)
    rest = end > 0 ? text.slice(end) : rest + text
  }
  yield rest + decoder.decode()
}

/**
 * Windows-874 forms valid pairs of UTF-8 by chance, so only Thai letters count for UTF-8: by chance they take a
 * syllable like เธอ, and even that is seldom valid.
 */
function isMostlyUtf8(bytes: Uint8Array): boolean {
  if (isUtf8(bytes) || (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf)) return true
  const first = bytes.findIndex((byte) => byte > 127)
  const text = new TextDecoder().decode(bytes.subarray(first, first + looked))
  return text.replace(/[^ก-๛]+/g, '').length > text.replace(/[^\ufffd]+/g, '').length
}

/** The cell for a piece of decoded text. */
export function textCell(text: string): Cell {
  if (text === '') return null
  return text.includes(replacement) ? {bad: 'bytes', text} : text
}
