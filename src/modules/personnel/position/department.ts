// Groups units by department (กรม), within which position numbers are assigned. A unit records only its ministry, so
// its department is inferred from its name.
import {isSubunitWithinOffice, type Unit} from '../unit/unit.ts'

const officeNameWithoutPlace = (name: string): string =>
  name.replace('ที่ว่าการ', 'ที่ทำการปกครอง').replace(/\s*(จังหวัด|อำเภอ).*/, '')

/** The parent departments of the standard offices, by the office's name without its province or district. */
const standardDepartments = new Map([
  ['ที่ทำการปกครอง', 'กรมการปกครอง'],
  ['สำนักงาน', 'สำนักงานปลัดกระทรวงมหาดไทย'],
  ['สำนักงานพัฒนาชุมชน', 'กรมการพัฒนาชุมชน'],
  ['สำนักงานที่ดิน', 'กรมที่ดิน'],
  ['สำนักงานโยธาธิการและผังเมือง', 'กรมโยธาธิการและผังเมือง'],
  ['สำนักงานป้องกันและบรรเทาสาธารณภัย', 'กรมป้องกันและบรรเทาสาธารณภัย'],
  ['สำนักงานส่งเสริมการปกครองท้องถิ่น', 'กรมส่งเสริมการปกครองท้องถิ่น'],
  ['สำนักงานคลัง', 'กรมบัญชีกลาง'],
  ['สำนักงานสาธารณสุข', 'สำนักงานปลัดกระทรวงสาธารณสุข'],
  ['สำนักงานเกษตรและสหกรณ์', 'สำนักงานปลัดกระทรวงเกษตรและสหกรณ์'],
  ['สำนักงานเกษตร', 'กรมส่งเสริมการเกษตร'],
  ['สำนักงานประมง', 'กรมประมง'],
  ['สำนักงานปศุสัตว์', 'กรมปศุสัตว์'],
  ['สำนักงานสหกรณ์', 'กรมส่งเสริมสหกรณ์'],
  ['สำนักงานการปฏิรูปที่ดิน', 'สำนักงานการปฏิรูปที่ดินเพื่อเกษตรกรรม'],
  ['สำนักงานพาณิชย์', 'สำนักงานปลัดกระทรวงพาณิชย์'],
  ['สำนักงานแรงงาน', 'สำนักงานปลัดกระทรวงแรงงาน'],
  ['สำนักงานจัดหางาน', 'กรมการจัดหางาน'],
  ['สำนักงานสวัสดิการและคุ้มครองแรงงาน', 'กรมสวัสดิการและคุ้มครองแรงงาน'],
  ['สำนักงานประกันสังคม', 'สำนักงานประกันสังคม'],
  ['สำนักงานอุตสาหกรรม', 'สำนักงานปลัดกระทรวงอุตสาหกรรม'],
  ['สำนักงานขนส่ง', 'กรมการขนส่งทางบก'],
  ['สำนักงานพัฒนาสังคมและความมั่นคงของมนุษย์', 'สำนักงานปลัดกระทรวงการพัฒนาสังคมและความมั่นคงของมนุษย์'],
  ['สำนักงานวัฒนธรรม', 'สำนักงานปลัดกระทรวงวัฒนธรรม'],
  ['สำนักงานทรัพยากรธรรมชาติและสิ่งแวดล้อม', 'สำนักงานปลัดกระทรวงทรัพยากรธรรมชาติและสิ่งแวดล้อม'],
  ['สำนักงานสถิติ', 'สำนักงานสถิติแห่งชาติ'],
  ['สำนักงานพลังงาน', 'สำนักงานปลัดกระทรวงพลังงาน'],
  ['สำนักงานประชาสัมพันธ์', 'กรมประชาสัมพันธ์'],
  ['เรือนจำ', 'กรมราชทัณฑ์'],
])

/** Proposes the parent department of a standard office. Returns null for any other office. */
export const proposeDepartment = ({name}: Pick<Unit, 'name'>): string | null =>
  standardDepartments.get(officeNameWithoutPlace(name)) ?? null

/**
 * Maps each unit ID to a key that identifies its government department. A work group gets the key of its parent office.
 * Offices of one ministry share a key if their names differ only in the place name, such as the provincial and district
 * administration offices (ที่ทำการปกครอง).
 */
export function mapUnitsToDepartments(units: readonly Unit[]): Map<string, string> {
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  const keyOf = (unit: Unit): string => {
    const above = isSubunitWithinOffice(unit) && byId.get(unit.parentId ?? '')
    if (above) return keyOf(above)
    if (unit.kind === 'province' || unit.kind === 'provincial-office') return 'province'
    return `${unit.ministry} ${officeNameWithoutPlace(unit.name)}`
  }
  // Identify each department by a short number instead of its name. This saves memory, because an import holds a
  // department key for every row.
  return new Map([...Map.groupBy(units, keyOf).values()].flatMap((some, at) => some.map(({id}) => [id, String(at)])))
}
