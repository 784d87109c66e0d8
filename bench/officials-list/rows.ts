// Writes a register of invented officials into a database, of any size. The data are the same every time.
import type {Kysely} from 'kysely'
import type {Database} from '#core'
import {insertOfficialRows} from '#modules/personnel/official/official-write.store.ts'
import {writeBuckets} from '#modules/personnel/official/search/bucket.store.ts'
import {calculateOfficialSearchBucket} from '#modules/personnel/official/search/bucket.ts'
import type {OfficialTable, UnitTable} from '#modules/personnel/tables.ts'
import {sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import {buildNormalisedSearchText, sortKey} from '#thai'
import {surnameMiddleSyllables, surnamePrefixes, surnameSuffixes, syntheticId} from '../invented.ts'

const unitCount = 51
/** The three units whose officials the benchmark's user is permitted to see. */
const readersUnits = [8, 19, 37].map((at) => syntheticId('V', at))

/**
 * The first halves of invented given names. They are combined with `givenEnds` into 400 names. Most real given names
 * also have two parts, so many share the same beginning.
 */
const givenBegins = [
  'สม',
  'วิ',
  'ประ',
  'บุญ',
  'สุ',
  'ธน',
  'กิตติ',
  'พร',
  'วร',
  'ศิริ',
  'อนุ',
  'จิร',
  'นิ',
  'รัตน',
  'ชัย',
  'ทอง',
  'อร',
  'ณัฐ',
  'ปิย',
  'มณี',
]
const givenEnds = [
  'ชาย',
  'ชัย',
  'ศักดิ์',
  'พร',
  'เสริฐ',
  'พงษ์',
  'วัฒน์',
  'ลักษณ์',
  'นันท์',
  'ภรณ์',
  'เดช',
  'ณรงค์',
  'มาศ',
  'ทิพย์',
  'วรรณ',
  'กร',
  'พล',
  'ดา',
  'ยุทธ',
  'รัตน์',
]
const names = givenBegins.flatMap((begin) => givenEnds.map((end) => begin + end))
const posts = [
  ['ข้าราชการ', 'วิชาการ', 'ปฏิบัติการ', 'นักจัดการงานทั่วไป'],
  ['ข้าราชการ', 'วิชาการ', 'ชำนาญการ', 'นักวิเคราะห์นโยบายและแผน'],
  ['ข้าราชการ', 'วิชาการ', 'ชำนาญการ', 'นักทรัพยากรบุคคล'],
  ['ข้าราชการ', 'วิชาการ', 'ชำนาญการพิเศษ', 'นักวิชาการเงินและบัญชี'],
  ['ข้าราชการ', 'ทั่วไป', 'ปฏิบัติงาน', 'เจ้าพนักงานธุรการ'],
  ['ข้าราชการ', 'ทั่วไป', 'ชำนาญงาน', 'เจ้าพนักงานการเงินและบัญชี'],
  ['พนักงานราชการ', null, null, 'นักวิชาการคอมพิวเตอร์'],
] as const

function random(seed: number) {
  let state = seed
  const next = () => {
    state = (Math.imul(state, 1103515245) + 12345) & 0x7fffffff
    return state / 0x80000000
  }
  return <T>(list: readonly T[]): T => list[Math.floor(next() * list.length)] as T
}

const units = (): UnitTable[] =>
  Array.from({length: unitCount}, (_, at) => ({
    id: syntheticId('V', at),
    name: at === 0 ? 'จังหวัดมุกดาหาร' : `สำนักงาน${surnamePrefixes[at % 16]}${surnameSuffixes[(at * 7) % 16]}จังหวัดมุกดาหาร`,
    abbreviation: null,
    parentId: at === 0 ? null : syntheticId('V', 0),
    reportsToId: at === 0 ? null : syntheticId('V', 0),
    provinceId: syntheticId('V', 0),
    ministry: 'กระทรวงมหาดไทย',
    kind: at === 0 ? 'province' : 'agency',
    openedOn: null,
    closedOn: null,
    version: 1,
  }))

function officialRow(at: number, of: ReturnType<typeof random>, unitIds: string[], now: string): OfficialTable {
  const [personnelType, positionType, positionLevel, positionTitle] = of(posts)
  const firstName = of(names)
  const surname = of(surnamePrefixes) + of(surnameMiddleSyllables) + of(surnameSuffixes)
  const key = sortKey(firstName, surname)
  return {
    id: syntheticId('0', at),
    nationalIdSealed: 'A'.repeat(55),
    nationalIdIndex: at.toString(16).padStart(64, '0'),
    title: of(['นาย', 'นาง', 'นางสาว']),
    firstName,
    surname,
    sortKey: key,
    searchText: buildNormalisedSearchText(firstName, surname, positionTitle, String(at + 1)),
    shelf: calculateOfficialSearchBucket(key),
    formerNames: null,
    sex: null,
    birthDate: '1980-05-17',
    enteredOn: '2005-10-03',
    personnelType,
    positionId: null,
    positionNumber: String(at + 1),
    positionTitle,
    positionType,
    positionLevel,
    positionSince: '2020-10-01',
    unitId: of(unitIds),
    salary: 2_547_000,
    education: 'ปริญญาตรี',
    phone: '042-000-000',
    email: `person${at}@mukdahan.example`,
    status: of([...Array(19).fill('ปฏิบัติราชการ'), 'ช่วยราชการ']),
    retiresOn: '2040-10-01',
    onProbationSince: null,
    probationEvaluations: 0,
    probationExtended: 0,
    probationExtendedAgain: 0,
    noDisciplinaryCase: null,
    absentSince: null,
    absenceExcused: null,
    disciplinaryCaseOpenedOn: null,
    createdAt: now,
    changedAt: now,
    version: 1,
  }
}

/**
 * Fills an empty, migrated database with `count` invented officials.
 * @returns the session cookie of a user who may read the units in `readers` (three by default) and their subunits
 */
export async function fillBenchRegister(db: Kysely<Database>, count: number, readers = readersUnits): Promise<string> {
  const now = new Date().toISOString()
  const of = random(257)
  const all = units()
  const unitIds = all.map(({id}) => id)
  await db.insertInto('unit').values(all).execute()
  for (let from = 0; from < count; from += 5000)
    await db.transaction().execute(async (trx) => {
      for (let start = from; start < Math.min(from + 5000, count); start += 500) {
        const batch = Array.from({length: Math.min(500, count - start)}, (_, at) =>
          officialRow(start + at, of, unitIds, now),
        )
        await insertOfficialRows(trx, batch)
      }
      await writeBuckets({db: trx})
    })
  return createReaderSession(db, now, readers)
}

async function createReaderSession(db: Kysely<Database>, now: string, readers: string[]): Promise<string> {
  const accountId = syntheticId('A', 1)
  await db
    .insertInto('account')
    .values({
      id: accountId,
      accountName: 'bench',
      name: 'bench',
      passwordHash: null,
      officialId: null,
      lang: 'th',
      accessVersion: 1,
      createdAt: now,
      closedAt: null,
      version: 1,
    })
    .execute()
  const grants = readers.map((scopeId, at) => ({
    id: syntheticId('G', at),
    accountId,
    role: 'hr-officer' as const,
    scopeKind: 'unit',
    scopeId,
    fromDay: '2020-01-01',
    toDay: null,
    grantedBy: null,
    grantedAt: now,
    awaitsSecond: 0,
    confirmedBy: null,
    confirmedAt: null,
    revokedBy: null,
    revokedAt: null,
    reason: null,
    version: 1,
  }))
  await db.insertInto('roleGrant').values(grants).execute()
  return `${sessionCookie}=${await openSession(db, {accountId, now, address: '127.0.0.1', agent: 'bench'})}`
}
