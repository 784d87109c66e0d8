import {type Deps, transact} from '#core'
import {newId} from '#lib'
import {type OfficialFormBody, readOfficialForm} from '#modules/personnel/official/change/form.ts'
import {insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {buildNewOfficialRow, type OfficialRow} from '#modules/personnel/official/official-row.ts'
import type {ParsedOfficial} from '#modules/personnel/workbook/reading.ts'
import type {Client, TestResponse} from '../../app.ts'
import {consoleCaller} from '../../console.ts'
import {fakeNationalId} from './personnel-file.ts'

export type Fields = Record<string, string>

/** A correctly filled form for a new official; `more` replaces single values. */
export const newOfficialInput = (number: number, unitId: string, more: Fields = {}): Fields => ({
  nationalId: fakeNationalId(number),
  title: 'นาย',
  firstName: 'สมชาย',
  surname: 'ใจดี',
  birthDate: '5/3/2531',
  enteredOn: '1/10/2555',
  personnelType: 'ข้าราชการ',
  positionTitle: 'นักวิชาการเงินและบัญชี',
  positionNumber: String(1000 + number),
  positionType: 'วิชาการ',
  positionLevel: 'ชำนาญการ',
  unitId,
  positionSince: '1 เม.ย. 2565',
  salary: '25,470',
  status: 'ปฏิบัติราชการ',
  education: 'ปริญญาตรี',
  phone: '042-000-000',
  email: `p${number}@mukdahan.example`,
  ...more,
})

/** Adds an official to the register, as the form would. */
export async function insertOfficialFromForm(
  deps: Deps,
  number: number,
  unitId: string,
  more: Fields = {},
): Promise<OfficialRow> {
  const {values} = readOfficialForm(
    newOfficialInput(number, unitId, more) as OfficialFormBody,
    deps.clock.today(),
    true,
  )
  const row = buildNewOfficialRow(deps.keys, newId(), values as ParsedOfficial, deps.clock.now())
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertOfficials(tx.db, [row], tx)
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: row.id})
  })
  return row
}

type FieldModel = {
  name: string
  kind: string
  value: string
  checked: boolean
  options: {value: string; selected: boolean}[]
  other?: {text: string; selected: boolean} | null
}

/** Returns the values that a form submits if nothing is changed. */
export function prefilledValues(form: {list: FieldModel[]; version: number | null}): Fields {
  const fields: Fields = form.version === null ? {} : {version: String(form.version)}
  for (const {name, kind, value, checked, options, other} of form.list) {
    if (kind === 'checkbox') {
      if (checked) fields[name] = 'yes'
    } else if (kind === 'radios' || kind === 'select') {
      const chosen = options.find(({selected}) => selected)
      if (chosen) fields[name] = chosen.value
      else if (other?.selected) fields[name] = other.text
      else if (kind === 'select') fields[name] = ''
    } else fields[name] = value
  }
  return fields
}

/** Returns the prefilled values of an official's correction form. */
export async function readCorrectionFormValues(client: Client, id: string): Promise<Fields> {
  return prefilledValues((await client.getJson(`/personnel/officials/${id}/correction`)).json().form)
}

/** Submits an official's correction form with its prefilled values, overridden by `typed`. */
export async function postOfficialCorrection(client: Client, id: string, typed: Fields): Promise<TestResponse> {
  const shown = await readCorrectionFormValues(client, id)
  const why = {reason: 'คำสั่งจังหวัดที่ 1/2570', orderNumber: '1/2570'}
  return client.post(`/personnel/officials/${id}/correction`, {...shown, ...why, ...typed})
}
