import type {Insertable} from 'kysely'
import {type Deps, system, transact} from '#core'
import type {Rule} from '#core/rules'
import {clockOn, newId} from '#lib'
import {shippedCatalogue} from '#modules/compliance/catalogue.ts'
import {newRow} from '#modules/personnel/official/official-row.ts'
import type {OfficialTable} from '#modules/personnel/tables.ts'
import {officialIndex} from '#services/accounts'

/** A unit, the province itself where it has no parent. */
export async function unitIn(deps: Deps, name: string, parentId: string | null = null): Promise<string> {
  const id = newId()
  await deps.db
    .insertInto('unit')
    .values({
      id,
      name,
      abbreviation: null,
      parentId,
      reportsToId: parentId,
      provinceId: parentId ?? id,
      ministry: 'กระทรวงมหาดไทย',
      kind: parentId ? 'agency' : 'province',
      openedOn: null,
      closedOn: null,
      version: 1,
    })
    .execute()
  return id
}

let lastNumber = 100_000_000_000

/** A national id nobody else has, with the right check digit. */
function nextNationalId(): string {
  lastNumber += 1
  const digits = String(lastNumber)
  const sum = [...digits].reduce((total, digit, place) => total + Number(digit) * (13 - place), 0)
  return digits + ((11 - (sum % 11)) % 10)
}

/** A civil servant born on 1 May 1980 who keeps every rule, but for what is said otherwise. */
export async function officialIn(deps: Deps, unitId: string, own: Partial<Insertable<OfficialTable>> = {}) {
  const id = newId()
  const row = newRow(
    deps.keys,
    id,
    {
      nationalId: nextNationalId(),
      title: 'นาย',
      firstName: 'สมชาย',
      surname: 'ทดสอบ',
      birthDate: '1980-05-01',
      enteredOn: '2010-01-01',
      personnelType: 'ข้าราชการ',
      positionNumber: null,
      positionTitle: null,
      positionType: null,
      positionLevel: null,
      positionSince: null,
      unitId,
      salary: null,
      education: null,
      phone: null,
      email: null,
      status: 'ปฏิบัติราชการ',
    },
    deps.clock.now(),
  )
  await deps.db
    .insertInto('official')
    .values({...row, ...own})
    .execute()
  await deps.db.transaction().execute(async (db) => {
    await officialIndex.note(db, own.shelf ?? row.shelf, own.searchText ?? row.searchText)
    await officialIndex.write({db})
  })
  return id
}

/** Writes to an official as his register does: with an event of his. */
export async function changeOfficial(deps: Deps, id: string, set: Partial<Insertable<OfficialTable>>) {
  const caller = {actor: system, ability: await deps.abilityOf(system), address: null, requestId: null}
  await transact(deps, caller, async (tx) => {
    await tx.db.updateTable('official').set(set).where('id', '=', id).execute()
    tx.record({type: 'personnel.official.corrected', subject: 'Official', subjectId: id, after: set})
  })
}

/** The same parts on another legal day. */
export const onDay = (deps: Deps, day: string): Deps => ({...deps, clock: clockOn(day)})

/** The same parts as if a rule had been taken out of the catalogue. */
export function withoutRule(deps: Deps, id: string): Deps {
  const modules = [...deps.modules]
  const {rules} = shippedCatalogue({modules})
  ;(rules as Map<string, Rule>).delete(id)
  return {...deps, modules}
}
