// Finds the encoding of a text file from its bytes.
import {isUtf8} from 'node:buffer'
import type {Cell} from './cell.ts'

const replacement = '\ufffd'
const sampleBytes = 1024 * 1024

/**
 * Detects UTF-16 by its byte order mark or, without one, by the high bytes of Latin and Thai letters in every second
 * position. Returns null for other encodings.
 */
export function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  const head = bytes.subarray(0, 512)
  const highAt = (place: number) =>
    head.filter((byte, at) => at % 2 === place && (byte === 0 || byte === 0x0e)).length > head.length * 0.45
  if (highAt(1)) return 'utf-16le'
  return highAt(0) ? 'utf-16be' : null
}

const createDecoder = (bytes: Uint8Array) =>
  new TextDecoder(detectUtf16(bytes) ?? (isMostlyUtf8(bytes) ? 'utf-8' : 'windows-874'))

/** Decodes text in UTF-16, UTF-8 or Windows-874, detecting the encoding. Invalid bytes become U+FFFD. */
export const decodeText = (bytes: Uint8Array): string => createDecoder(bytes).decode(bytes)

const pieceBytes = 32 * 1024

/**
 * Decodes text like `decodeText`, but in chunks of whole lines, so that a large file is never in memory as one string.
 */
export function* decodeTextChunks(bytes: Uint8Array): Generator<string, undefined> {
  const decoder = createDecoder(bytes)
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
 * Guesses whether text is UTF-8 (possibly damaged) rather than the Thai encoding Windows-874. Windows-874 bytes often
 * form valid UTF-8 by chance, so only sequences that decode to Thai letters count as evidence. Windows-874 text rarely
 * produces such a sequence; the syllable เธอ is one that does.
 */
function isMostlyUtf8(bytes: Uint8Array): boolean {
  if (isUtf8(bytes) || (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf)) return true
  const first = bytes.findIndex((byte) => byte > 127)
  const text = new TextDecoder().decode(bytes.subarray(first, first + sampleBytes))
  return text.replace(/[^ก-๛]+/g, '').length > text.replace(/[^\ufffd]+/g, '').length
}

/** Converts decoded text to a cell: null if the text is empty, and an `UnreadableCell` if it had invalid bytes. */
export function decodedTextToCell(text: string): Cell {
  if (text === '') return null
  return text.includes(replacement) ? {bad: 'bytes', text} : text
}
