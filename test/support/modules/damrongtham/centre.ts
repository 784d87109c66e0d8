import type {ExecutionContext} from 'ava'
import {type Role, type Tx, transact} from '#core'
import {createMatter, type NewMatter} from '#modules/damrongtham/matter/matter.actions.ts'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import {matterPath} from '#modules/damrongtham/matter/matter.ts'
import type {PetitionerIdentity} from '#modules/damrongtham/matter/petitioner.ts'
import type {MatterTable} from '#modules/damrongtham/matter/tables.ts'
import {demo as storeExampleSettings} from '../../../../src/example/settings.ts'
import {type Client, serve, testDeps} from '../../app.ts'
import {consoleCaller} from '../../console.ts'
import {createTestPerson} from '../../people.ts'
import {seedTestUnits} from '../personnel/units.ts'

export const samplePetitioner: PetitionerIdentity = {
  name: 'นางบัวลา ผาสุข',
  address: '12 หมู่ 3',
  phone: '081-000-0012',
  email: null,
}

const usual = {
  receivedOn: '2027-01-04',
  channel: 'มาด้วยตนเอง',
  nature: 'complaint',
  topic: 'ถนน น้ำ และไฟฟ้า',
  urgent: 0,
  title: 'ถนนเข้าหมู่บ้านขาด',
  what: 'น้ำเซาะถนนขาด รถรับส่งนักเรียนเข้าไม่ได้',
  district: 'ดอนตาล',
  subdistrict: 'ป่าไร่',
  petitionerKind: 'person',
  replyWay: 'phone',
  mayShare: 0,
} as const

/** A province with its Damrongtham centre, and the contact of one district. */
export async function setUpDamrongthamCentre(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const province = named('จังหวัดมุกดาหาร').id
  const district = named('ที่ทำการปกครองอำเภอดอนตาล').id
  const nobody = await serve(t, deps)
  const bySystem = async <T>(act: (tx: Tx) => Promise<T>) => transact(deps, await consoleCaller(deps), act)
  await storeExampleSettings(deps)
  const as = async (role: Role, unitId = province) =>
    nobody.as((await createTestPerson(deps, {roles: [role], unitId})).cookie)
  const head = await as('centre-head')
  const officer = await as('centre-officer')
  const chief = await as('head-of-office')
  const governor = await as('governor')
  const contact = await as('centre-contact', district)

  /** Registers a petition by calling the action directly, without submitting the HTTP form. */
  async function matter(entry: Partial<NewMatter> = {}, identity: PetitionerIdentity | null = samplePetitioner) {
    const {matter: row, code} = await bySystem((tx) =>
      createMatter(tx, deps, {unitId: province, ...usual, ...entry}, {identity}),
    )
    const path = matterPath(row.id)
    return {
      id: row.id,
      code,
      address: path,
      page: async (who: Client = officer) => (await who.getJson(path)).json(),
      /** Updates the matter directly, without a form. */
      put: (changes: Partial<MatterTable>) =>
        bySystem(async (tx) => matters.change(tx, await matters.locked(tx, row.id, null), changes)),
    }
  }
  return {deps, named, province, district, nobody, bySystem, as, head, officer, chief, governor, contact, matter}
}
