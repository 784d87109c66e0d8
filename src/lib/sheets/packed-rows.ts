// Keeps the rows of a large spreadsheet compressed in memory until they are read. Half a million rows take about 20 MB
// instead of 300 MB.
import {constants, zstdCompressSync, zstdDecompressSync} from 'node:zlib'
import {releaseBuffer} from '#lib'
import type {MergedRange, PackedRows, Row, Sheet} from './cell.ts'
import {clearCellsHiddenByMerges} from './merged-cells.ts'

export const rowsPerPackedBlock = 250

/**
 * Compression options with a chunk size large enough to hold a whole result. Each result then has its own buffer, which
 * can be freed without affecting other data.
 */
const singleChunkOptions = {chunkSize: 256 * 1024}
const fastCompressionOptions = {...singleChunkOptions, params: {[constants.ZSTD_c_compressionLevel]: 1}}

export function packRows(items: readonly unknown[]): Uint8Array {
  const text = Buffer.from(JSON.stringify(items))
  const made = zstdCompressSync(text, fastCompressionOptions)
  const packed = new Uint8Array(made)
  releaseBuffer(text)
  releaseBuffer(new Uint8Array(made.buffer))
  return packed
}

export function unpackRows<Item>(bytes: Uint8Array): Item[] {
  const made = zstdDecompressSync(bytes, singleChunkOptions)
  const text = made.toString()
  releaseBuffer(new Uint8Array(made.buffer))
  return JSON.parse(text)
}

/**
 * Yields a sheet's rows strictly between the row numbers `after` and `before`. Compressed blocks are unpacked only if
 * `isRelevant` accepts them.
 */
export function* iterateRowsBetween(
  sheet: Sheet,
  after: number,
  before: number,
  isRelevant = (_: PackedRows) => true,
): Generator<Row, undefined> {
  const isBetween = ({row}: Row) => row > after && row < before
  yield* sheet.rows.filter(isBetween)
  const merges = sheet.merges?.toSorted((one, other) => one.top - other.top) ?? []
  let reaching: MergedRange[] = []
  let next = 0
  for (const packed of sheet.packed ?? []) {
    const {first, last, bytes} = packed
    if (last <= after || first >= before || !isRelevant(packed)) continue
    for (; (merges[next]?.top ?? Number.POSITIVE_INFINITY) <= last; next += 1) reaching.push(merges[next]!)
    reaching = reaching.filter(({bottom}) => bottom >= first)
    yield* clearCellsHiddenByMerges(unpackRows<Row>(bytes), reaching).filter(isBetween)
  }
}
