import {readFileSync} from 'node:fs'
import {type Caller, consoleActor, type Deps, type Tx, transact} from '#core'
import {
  exampleUnitsCsvUrl,
  findOfficialByNationalId,
  findUnitByName,
  importOfficials,
  parseUnitsCsv,
  seedUnits,
} from '#modules/personnel'
import {confirmGrant, createAccount, getRoleScopeKind, grantRole, recordSignIn} from '#services/accounts'
import {alerts} from '#services/alerts'
import {addMonths, fiscalYearOf, fiscalYearStart} from '#thai'
import {buildDemoCaller, loadDemoCallerByUsername} from './acting.ts'
import {exampleLang} from './language.ts'
import {type DemoPerson, demoPeople} from './people.ts'
import {readExampleWorkbook} from './workbook.ts'

/** Builds the example province the way an office would: units, the personnel workbook, accounts with their roles. */
export async function seedProvince(program: Deps): Promise<void> {
  // Alerts are switched off, because the example office was set up years ago and would have none left from its setup.
  const deps = {...program, listeners: program.listeners.filter((each) => ![alerts.listeners].flat().includes(each))}
  const installer = await buildDemoCaller(deps, consoleActor('demo'))
  await transact(deps, installer, (tx) => seedUnits(tx, parseUnitsCsv(readFileSync(exampleUnitsCsvUrl))))
  await importOfficials(deps, installer, await readExampleWorkbook(), {fileName: 'officials-mukdahan.xlsx'})
  // The governor is created first: no one exists yet to confirm that role, and the governor confirms all other
  // privileged roles.
  for (const person of [...demoPeople].sort((a, b) => creationPriority(b) - creationPriority(a)))
    await createAndConfirmPerson(deps, installer, person)
}

const creationPriority = ({role}: DemoPerson) => Number(role === 'governor')

async function createAndConfirmPerson(deps: Deps, installer: Caller, person: DemoPerson): Promise<void> {
  const grant = await transact(deps, installer, (tx) => makePerson(deps, tx, person))
  if (!grant) return
  const governor = await loadDemoCallerByUsername(deps, 'governor')
  if (person.role === 'governor')
    return transact(deps, governor, (tx) => recordSignIn(tx, governor.actor.accountId ?? ''))
  const waiting = await deps.db
    .selectFrom('roleGrant')
    .select(['version', 'awaitsSecond'])
    .where('id', '=', grant)
    .executeTakeFirstOrThrow()
  if (waiting.awaitsSecond) await transact(deps, governor, (tx) => confirmGrant(tx, grant, waiting))
}

/**
 * Returns the start date of the demo accounts' roles. It lies some years back, so that the accounts can act on past
 * dates.
 */
const inOfficeSince = (today: string) => addMonths(fiscalYearStart(fiscalYearOf(today) - 2), -3)

/** Creates an account with its role. @returns the grant's id, or null for a person without a role */
async function makePerson(deps: Deps, tx: Tx, {account, called, role, unit, nationalId}: DemoPerson) {
  const official = nationalId ? await findOfficialByNationalId(tx.db, deps.keys, nationalId) : null
  if (nationalId && !official) throw new Error(`the example workbook has no official for ${account}`)
  const made = {
    accountName: account,
    name: official?.name ?? called,
    officialId: official?.id ?? null,
    lang: exampleLang,
  }
  const id = await createAccount(tx, made)
  if (!role) return null
  const scopeKind = getRoleScopeKind(role)
  const scopeId = unit ? ((await findUnitByName(tx.db, unit))?.id ?? null) : null
  return grantRole(tx, id, {role, scopeKind, scopeId, fromDay: inOfficeSince(tx.today), toDay: null, reason: null})
}
