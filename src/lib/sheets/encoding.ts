// Decodes text files that people have saved. `jschardet` finds the encoding.
import {createRequire} from 'node:module'
import {once} from '#lib'
import type {Cell} from './cell.ts'

const replacement = '\ufffd'

/** Loads the detector on first use, because reading its models would slow down every start. */
const loadDetector = once((): typeof import('jschardet') => createRequire(import.meta.url)('jschardet'))

/**
 * The encodings that Thai offices use, each with its label for `TextDecoder`. Without this limit, a short Thai text can
 * be taken for another script. `utf-16` is a file with a byte order mark. Big-endian text without that mark is left
 * out, because the detector takes some little-endian Thai text for it.
 */
const decoderLabels: Record<string, string> = {
  'utf-8': 'utf-8',
  'utf-16': 'utf-16le',
  'utf-16-le': 'utf-16le',
  cp874: 'windows-874',
}

const detectionOptions = {
  includeEncodings: ['ascii', ...Object.keys(decoderLabels)],
  noMatchEncoding: 'ascii',
  compatNames: false,
  // The first Thai letter of a ledger may follow thousands of rows of codes and amounts.
  maxBytes: 4 * 1024 * 1024,
}

/** The detector rules an encoding out for one stray byte. Such a file is UTF-8 if most of it reads as Thai that way. */
function chooseLabelOfDamagedText(bytes: Uint8Array): string {
  const text = new TextDecoder().decode(bytes.subarray(0, detectionOptions.maxBytes))
  return text.replace(/[^ก-๛]+/g, '').length >= text.replace(/[^\ufffd]+/g, '').length ? 'utf-8' : 'windows-874'
}

function createDecoder(bytes: Uint8Array) {
  const {encoding} = loadDetector().chardet.detect(bytes, detectionOptions)
  // The detector gives both byte orders one name, but `TextDecoder` must be told the order.
  if (encoding === 'utf-16' && bytes[0] === 0xfe) return new TextDecoder('utf-16be')
  return new TextDecoder(decoderLabels[encoding ?? ''] ?? chooseLabelOfDamagedText(bytes))
}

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

/** Converts decoded text to a cell: null if the text is empty, and an `UnreadableCell` if it had invalid bytes. */
export function decodedTextToCell(text: string): Cell {
  if (text === '') return null
  return text.includes(replacement) ? {bad: 'bytes', text} : text
}
