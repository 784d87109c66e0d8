// Invented data that several benchmarks share: ids and parts of surnames.

/** An id in the program's format, made of a letter for the kind of row and its number. */
export const syntheticId = (letter: string, at: number): string => letter + String(at).padStart(25, '0')

export const surnamePrefixes = [
  'แสน',
  'พรม',
  'แก้ว',
  'ไชย',
  'สุวรรณ',
  'บุญ',
  'ศรี',
  'คำ',
  'จันทร์',
  'รัตน',
  'ทอง',
  'เมือง',
  'วงค์',
  'ภู',
  'นา',
  'เชื้อ',
]

export const surnameMiddleSyllables = [
  '',
  'มา',
  'ดี',
  'สี',
  'สา',
  'ลา',
  'ใส',
  'คง',
  'ราช',
  'เสริฐ',
  'พันธ์',
  'ชัย',
  'เพชร',
  'สุข',
  'ธรรม',
  'งาม',
]

export const surnameSuffixes = [
  'โคตร',
  'มุก',
  'ภักดี',
  'วงศ์',
  'สาร',
  'คำ',
  'ผล',
  'ชาติ',
  'ศิริ',
  'สกุล',
  'นนท์',
  'ธรรม',
  'ราช',
  'ไพร',
  'เรือง',
  'หาญ',
]
