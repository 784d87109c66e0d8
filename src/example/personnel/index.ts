// Seeds the edits that HR made to the demo's personnel files after the initial workbook import. Some deliberately break
// the law, so that the compliance pages have breaches to show.

import {type Caller, type Deps, transact} from '#core'
import {findOfficialByNationalId} from '#modules/personnel'
import {voidPersonnelFile} from '#modules/personnel/duplicate/duplicate.actions.ts'
import {toOfficialFormValues} from '#modules/personnel/official/change/index.ts'
import {correctOfficial, createOfficial} from '#modules/personnel/official/official.actions.ts'
import {findVisibleOfficial} from '#modules/personnel/official/official-file.store.ts'
import {allUnits, unitRows} from '#modules/personnel/unit/unit.store.ts'
import {isSubunitWithinOffice} from '#modules/personnel/unit/unit.ts'
import {saveView} from '#services/reports'
import {addDays, addMonths, type Day} from '#thai'
import {loadDemoCallerByUsername} from '../acting.ts'
import {seedPersonnelFileEntries} from './entry.ts'
import {seedLeaveRecords} from './leave.ts'
import {seedCivilServiceLiaisonRecords} from './liaison.ts'
import {seedPersonnelOrders} from './orders.ts'
import {seedFileCorrectionRequest} from './owner.ts'
import {seedDemoPositions} from './position.ts'
import {seedProbationEvaluationDates} from './probation.ts'
import {filesText as text} from './texts/index.ts'

type FileEdit = {nationalId: string; reason: string; fields: Record<string, string>}

/**
 * The edits to personnel files. Dates are relative to the demo's today, so that some cases are always late and others
 * on time, whatever `TODAY` is.
 */
const listFileEdits = (today: Day): FileEdit[] => [
  {
    nationalId: '9490613660561',
    reason: text.reasons.probationLate,
    fields: {onProbationSince: addMonths(today, -8), probationEvaluations: '1'},
  },
  {
    nationalId: '9490213831953',
    reason: text.reasons.probationExtended,
    fields: {onProbationSince: addMonths(today, -8), probationEvaluations: '2', probationExtended: 'yes'},
  },
  {
    nationalId: '9490618051082',
    reason: text.reasons.probation,
    fields: {onProbationSince: addMonths(today, -5), probationEvaluations: '1'},
  },
  {
    nationalId: '9490411218689',
    reason: text.reasons.probationEvaluated,
    fields: {onProbationSince: addMonths(today, -6), probationEvaluations: '2'},
  },
  {
    nationalId: '9490612551903',
    reason: text.reasons.absent,
    fields: {absentSince: addDays(today, -20), absenceExcused: 'no', noDisciplinaryCase: 'yes'},
  },
  {
    nationalId: '9490415165172',
    reason: text.reasons.sick,
    fields: {absentSince: addDays(today, -18), absenceExcused: 'yes'},
  },
  {
    nationalId: '9490215561121',
    reason: text.reasons.retirement,
    fields: {retiresOn: '2029-10-01'},
  },
]

export async function demo(deps: Deps): Promise<void> {
  const caller = await loadDemoCallerByUsername(deps, 'hr-officer')
  await seedDemoPositions(deps, caller)
  await seedPersonnelFileEntries(deps, caller)
  for (const {nationalId, reason, fields} of listFileEdits(deps.clock.today())) {
    const found = await findOfficialByNationalId(deps.db, deps.keys, nationalId)
    const row = found ? await findVisibleOfficial(deps.db, caller.ability, found.id) : undefined
    if (!row) throw new Error('the example workbook is not the one these entries are for')
    // If the demo runs on an early date, the seeded probation could start before the official entered the service. That
    // is not allowed, so move `enteredOn` back to match.
    const {onProbationSince: since} = fields as {onProbationSince?: string}
    const begun = since && since < row.enteredOn ? {enteredOn: since} : {}
    const body = {
      ...toOfficialFormValues(row, 'th'),
      ...fields,
      ...begun,
      nationalId: '',
      version: String(row.version),
      reason,
    }
    await transact(deps, caller, (tx) => correctOfficial(tx, deps.keys, row.id, body as Record<string, string>))
    await seedProbationEvaluationDates(deps, caller, row.id)
  }
  await seedPersonnelOrders(deps)
  await rosterDemo(deps, caller)
  await seedFileCorrectionRequest(deps)
  await seedLeaveRecords(deps)
  await seedCivilServiceLiaisonRecords(deps, caller)
  await duplicatesDemo(deps)
}

/** Seeds the offices' telephone numbers for the directory, and an HR officer's saved list. */
async function rosterDemo(deps: Deps, caller: Caller): Promise<void> {
  // The last office is left without a telephone number.
  const offices = (await allUnits(deps.db)).filter((unit) => !isSubunitWithinOffice(unit)).slice(0, -1)
  await transact(deps, caller, async (tx) => {
    for (const [at, unit] of offices.entries())
      await unitRows.change(tx, unit, {phone: `0 4200 0${100 + at}`}, 'corrected', {unitId: unit.id})
    const query = 'from.age=55&columns=positionTitle,agency,age,service,retiresOn'
    await saveView(tx, {name: text.savedList, path: '/personnel/officials', query, sharedWith: null})
  })
}

/** Seeds a returning official's duplicate file, which awaits merging, and a test file that was voided. */
async function duplicatesDemo(deps: Deps): Promise<void> {
  const caller = await loadDemoCallerByUsername(deps, 'hr-head')
  const found = await findOfficialByNationalId(deps.db, deps.keys, '9490613660561')
  const row = await findVisibleOfficial(deps.db, caller.ability, found?.id ?? '')
  if (!row) throw new Error('the example workbook is not the one these files are for')
  const {title, firstName, surname, birthDate, unitId} = toOfficialFormValues(row, 'th')
  const earlier = {
    ...{title, firstName, surname, birthDate, unitId},
    nationalId: '9490600000010',
    personnelType: 'พนักงานราชการ',
    positionTitle: 'เจ้าพนักงานธุรการ',
    enteredOn: addMonths(row.enteredOn, -12),
    status: 'พ้นจากราชการ',
    unusualConfirmed: 'yes',
  } as Record<string, string>
  await transact(deps, caller, (tx) => createOfficial(tx, deps.keys, earlier))
  const trial = {
    ...earlier,
    nationalId: '9490600000028',
    firstName: text.trialFile.firstName,
    surname: text.trialFile.surname,
  }
  const id = await transact(deps, caller, (tx) => createOfficial(tx, deps.keys, trial))
  await transact(deps, caller, (tx) => voidPersonnelFile(tx, id, {reason: text.trialFile.whyVoided, version: 1}))
}
