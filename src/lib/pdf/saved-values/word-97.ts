// Finds what LibreOffice would not print as Word shows it in a .doc file. Offsets and codes are those of [MS-DOC].

/** The positions in the file's header that locate PlcBteChpx and PlfLst. */
const characterPagesAt = 0xfa
const listsAt = 0x2e2
const pageSize = 512
/** sprmCFRMarkDel and sprmCFRMarkIns. */
const revisionMarks = new Set([0x0800, 0x0801])
/** The size of a property's value, by the top three bits of its code. Null if the value begins with its size. */
const valueSizes = [1, 1, 2, 4, 2, 2, null, 3]

function hasRevisionMark(properties: Buffer): boolean {
  for (let at = 0; at + 3 <= properties.length;) {
    const code = properties.readUInt16LE(at)
    const value = properties.readUInt8(at + 2)
    if (revisionMarks.has(code) && value & 1) return true
    at += 2 + (valueSizes[code >> 13] ?? 1 + value)
  }
  return false
}

/** Whether any text is marked as inserted or deleted. */
export function hasTrackedChanges(document: Buffer, table: Buffer): boolean {
  const count = (document.readUInt32LE(characterPagesAt + 4) - 4) / 8
  const numbersAt = document.readUInt32LE(characterPagesAt) + 4 * (count + 1)
  for (let index = 0; index < count; index += 1) {
    const start = (table.readUInt32LE(numbersAt + 4 * index) & 0x3fffff) * pageSize
    const page = document.subarray(start, start + pageSize)
    const runs = page.readUInt8(pageSize - 1)
    for (const offset of page.subarray(4 * (runs + 1), 5 * runs + 4)) {
      const at = 2 * offset
      if (at > 0 && hasRevisionMark(page.subarray(at + 1, at + 1 + page.readUInt8(at)))) return true
    }
  }
  return false
}

/** Thai digits and Thai number words, which LibreOffice prints as 1, 2, 3. */
const thaiNumberFormats = new Set([0x36, 0x37])
/** The size of a list's LSTF, and of the fixed part of a level, LVLF. */
const recordSize = 28

export function hasThaiListNumbers(document: Buffer, table: Buffer): boolean {
  if (document.readUInt32LE(listsAt + 4) === 0) return false
  const firstListAt = document.readUInt32LE(listsAt) + 2
  const count = table.readUInt16LE(firstListAt - 2)
  let at = firstListAt + recordSize * count
  for (let list = 0; list < count; list += 1) {
    const isSimple = table.readUInt8(firstListAt + recordSize * list + 26) & 1
    for (let level = 0; level < (isSimple ? 1 : 9); level += 1) {
      if (thaiNumberFormats.has(table.readUInt8(at + 4))) return true
      at += recordSize + table.readUInt8(at + 24) + table.readUInt8(at + 25)
      at += 2 + 2 * table.readUInt16LE(at)
    }
  }
  return false
}
