// What the example unit scored in each practice, better from year to year, and the gaps that were found.

/** Gaps by practice. Each was found in all assessments made more than `until` fiscal years ago. */
const gaps: Record<string, {until: number; gap: string; remedy: string}> = {
  '1000.1': {until: 2, gap: 'กฎบัตรเผยแพร่เฉพาะในหน่วยงาน', remedy: 'แจ้งเวียนกฎบัตรแก่ทุกหน่วยรับตรวจ'},
  '1220.1': {until: 0, gap: 'กระดาษทำการบางเรื่องไม่มีผู้สอบทาน', remedy: 'กำหนดผู้สอบทานทุกเรื่องก่อนออกรายงาน'},
  '1230.1': {until: 0, gap: 'ผู้ตรวจสอบบางคนอบรมไม่ครบ 40 ชั่วโมง', remedy: 'จัดแผนอบรมรายบุคคลตั้งแต่ไตรมาสแรก'},
  '2010.1': {until: 3, gap: 'แผนการตรวจสอบไม่อ้างผลการประเมินความเสี่ยง', remedy: 'ประเมินความเสี่ยงก่อนจัดทำแผนทุกปี'},
  '2500.1': {until: 1, gap: 'ติดตามข้อเสนอแนะไม่เป็นระบบ', remedy: 'ใช้ทะเบียนติดตามและรายงานทุกไตรมาส'},
}

/** The gap that was found in a practice, this many fiscal years ago. */
export const lackedOf = (code: string, ago: number) => {
  const lacks = gaps[code]
  return lacks && ago > lacks.until ? lacks : null
}

/** `ago`: how many fiscal years before this one. */
export function scoreOf(code: string, at: number, ago: number): string {
  const lacks = lackedOf(code, ago)
  if (lacks) return ago > lacks.until + 1 ? '2' : '3'
  // each year, another sixth of the practices reaches the highest score
  return at % 6 >= ago - 1 ? '5' : ago > 3 && at % 4 === 0 ? '3' : '4'
}

export const reasonOf = (score: string): string =>
  Number(score) >= 5 ? 'ปฏิบัติครบถ้วนและมีหลักฐานในระบบ' : 'ปฏิบัติเป็นส่วนใหญ่ ยังมีบางเรื่องที่ไม่ครบ'
