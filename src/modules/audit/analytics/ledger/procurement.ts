// What the words of a list of procurement mean: its methods, the states of its contracts, and what was bought.
import {wordKey} from '#lib/tables'
import {arabicDigits} from '#thai'

const direct = /เจาะจง|ตกลงราคา|specific|direct/i
const competitive = /ประกวด|คัดเลือก|สอบราคา|เชิญชวน|ตลาดอิเล็ก|bidding|market|auction|selecti/i

export const methods = {competitive: 0, direct: 1}

/** NaN for unknown words, and for e-GP's group that names all methods at once. */
export function methodOf(text: string): number {
  if (direct.test(text) === competitive.test(text)) return Number.NaN
  return direct.test(text) ? methods.direct : methods.competitive
}

const methodInName = /(?:โดย|ด้วย) ?วิธี(.*)$/

/** e-GP has the method in either of two columns, and at the end of a project's name. */
export function methodAmong(method = '', group = '', name = ''): string {
  const named = methodInName.exec(name)?.[1]?.trim() ?? ''
  return [method, group, named].find((text) => !Number.isNaN(methodOf(text))) ?? (method || group)
}

export const statuses = {open: 0, ended: 1, cancelled: 2}

/** NaN for unknown words. e-GP's `ส่งงานล่าช้ากว่ากำหนด` says that the work was delivered. */
export function statusOf(text: string): number {
  if (/ยัง|ไม่|ระหว่าง|บางส่วน|^รอ|จัดทำสัญญา|active|open/i.test(text)) return statuses.open
  if (/ยกเลิก|บอกเลิก|cancel/i.test(text)) return statuses.cancelled
  const isEnded = /สิ้นสุด|เสร็จ|^ส่งงาน|(?:ส่งมอบ|ตรวจรับ|จ่าย).*(?:แล้ว|ครบ)|^ปิด|^(?:ended|completed|closed)/i.test(text)
  return isEnded ? statuses.ended : Number.NaN
}

/** In place of a project's number, ITA's list may say why there is none, and cite a circular such as ว 322. */
export const namesProject = (reference: string): boolean =>
  /[1-9]/.test(reference) && !/ไม่|ยกเว้น|ต่ำกว่า|ว\.? ?\d+\)?$/.test(reference)

const asides =
  /\([^()]*\)|จำนวน ?[\d,.]+ ?\S*|(?:ครั้ง|งวด|ช่วง|ตอน|ชุด|ระยะ|ส่วน|รอบ|ล็อต)(?:ที่)? ?[\d/]+|\d+ ?(?:รายการ|เครื่อง|ชุด|คัน|งาน)(?!\S)/g
const verbs = /^(?:โครงการ|ประกวดราคา|การ|ขอ(?=ซื้อ|จ้าง)|จัด(?=ซื้อ|จ้าง)|ซื้อ|จ้าง|เหมา|ค่า)+/

/** `จัดซื้อวัสดุสำนักงาน (กองคลัง) จำนวน ๕ รายการ ครั้งที่ 2 โดยวิธีเฉพาะเจาะจง` is `วัสดุสำนักงาน`. Places and models stay. */
export const subjectOf = (description: string): string =>
  wordKey(arabicDigits(description).replace(methodInName, '').replace(asides, '')).replace(verbs, '')
