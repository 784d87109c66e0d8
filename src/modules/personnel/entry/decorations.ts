/**
 * The classes of two Thai royal decorations, the Order of the White Elephant and the Order of the Crown of Thailand.
 * They are listed by their usual names, lowest first.
 */
export const decorationClasses: readonly string[] = [
  'เหรียญเงินมงกุฎไทย (ร.ง.ม.)',
  'เหรียญเงินช้างเผือก (ร.ง.ช.)',
  'เหรียญทองมงกุฎไทย (ร.ท.ม.)',
  'เหรียญทองช้างเผือก (ร.ท.ช.)',
  'เบญจมาภรณ์มงกุฎไทย (บ.ม.)',
  'เบญจมาภรณ์ช้างเผือก (บ.ช.)',
  'จัตุรถาภรณ์มงกุฎไทย (จ.ม.)',
  'จัตุรถาภรณ์ช้างเผือก (จ.ช.)',
  'ตริตาภรณ์มงกุฎไทย (ต.ม.)',
  'ตริตาภรณ์ช้างเผือก (ต.ช.)',
  'ทวีติยาภรณ์มงกุฎไทย (ท.ม.)',
  'ทวีติยาภรณ์ช้างเผือก (ท.ช.)',
  'ประถมาภรณ์มงกุฎไทย (ป.ม.)',
  'ประถมาภรณ์ช้างเผือก (ป.ช.)',
  'มหาวชิรมงกุฎ (ม.ว.ม.)',
  'มหาปรมาภรณ์ช้างเผือก (ม.ป.ช.)',
]

export const serviceMedal = 'เหรียญจักรพรรดิมาลา (ร.จ.พ.)'

export const decorationNames = [...decorationClasses, serviceMedal]
