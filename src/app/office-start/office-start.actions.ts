import type {Reader, Tx} from '#core'
import {conflict} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {seedUnits} from '#modules/personnel'
import {type AccountSlip, createFirstHrHead} from '#services/accounts'
import {listUnusedRegisters, provinceName, setInitialRegisterNumber} from '#services/registers'
import {changeSettings, listSettingVersions, optionalModules} from '#services/settings'
import type {Day} from '#thai'
import {lastNumberFieldName, type OfficeSetupInput} from './office-start.fields.ts'
import {buildStandardUnits, parseDistrictNames} from './standard-units.ts'

/**
 * Loads the data for the office setup form: the province's ID, and the registers that have not yet issued a document
 * number. `version` detects concurrent edits, and increases whenever a setting or one of these registers changes.
 */
export async function loadOfficeSetupState(db: Reader, today: Day) {
  const provinceId = await findRootUnitId(db)
  const registers = await listUnusedRegisters(db, provinceId, today)
  const version = registers.reduce((sum, register) => sum + register.version, (await listSettingVersions(db)).length)
  return {provinceId, registers, version}
}

/**
 * Saves the values of the office setup form that differ from the current state.
 * @returns the slip of the head of HR, if that account was created
 * @throws Refusal conflict if someone else changed them in the meantime
 */
export async function saveOfficeSetup(tx: Tx, input: OfficeSetupInput, version: number): Promise<AccountSlip[]> {
  tx.require('change', 'Setting', {})
  const before = await loadOfficeSetupState(tx.db, tx.today)
  if (before.version !== version) throw conflict('refusal.changed')
  const provinceId = before.provinceId ?? (await addProvince(tx, input.province ?? ''))
  const places = input.places?.split('\n').flatMap((line) => line.trim() || []) ?? []
  const values = {
    'office.name': input.office ?? `สำนักงาน${await provinceName(tx.db, provinceId)}`,
    'office.address': input.address ?? '',
    'office.phone': input.phone ?? '',
    // Remove a trailing slash, because one is added when a letter is numbered.
    'centre.letterPrefix': input.letterPrefix.replace(/\s*\/$/, ''),
    'centre.places': [...new Set(places)],
    'records.office': input.recordsBegin ?? '',
    'modules.off': optionalModules.filter((name) => !input.modules.includes(name)),
  }
  const isSetUp = (await listSettingVersions(tx.db)).length === 0
  await changeSettings(tx, 'ข้อมูลเริ่มต้นของสำนักงาน (setting up the office)', values, {isSetUp})
  for (const {key: code, last} of input.lastNumbers)
    if (last !== null && last !== before.registers.find((register) => register.code === code)?.lastNumber)
      await setInitialRegisterNumber(tx, provinceId, {code, lastNumber: last, field: lastNumberFieldName(code)})
  const name = await provinceName(tx.db, provinceId)
  const districts = parseDistrictNames(places)
  if (input.standardUnits)
    await seedUnits(tx, await buildStandardUnits({name, letterPrefix: input.letterPrefix, districts}))
  if (input.hrName === null) return []
  return [await createFirstHrHead(tx, {id: provinceId, name}, {name: input.hrName, accountName: input.hrAccountName})]
}

/** Creates the province as the root unit, which owns the number registers. The other units are added below it later. */
async function addProvince(tx: Tx, typed: string): Promise<string> {
  const name = `จังหวัด${typed.replace(/^(จังหวัด|จ\.)\s*/, '')}`
  const place = {abbreviation: null, parent: null, reportsTo: null}
  await seedUnits(tx, [{name, ...place, ministry: 'กระทรวงมหาดไทย', kind: 'province'}])
  return (await findRootUnitId(tx.db)) as string
}
