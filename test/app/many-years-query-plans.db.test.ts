// The embedded database keeps no statistics, so it can prefer an index on a state or a kind that leads through all years.
import test from 'ava'
import {newId} from '#lib'
import {listPetitionerAddedNotes} from '#modules/damrongtham/concern/concern.store.ts'
import {listMatterNotesByKind, loadMattersForRuleCheck} from '#modules/damrongtham/notification/notification.store.ts'
import {loadHalfYearLeave} from '#modules/personnel'
import {isFileViewRecorded} from '#modules/personnel/official/official-records.store.ts'
import {testDeps} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {watchQueryPlans} from '../support/databases/query-plans.ts'

const ids = Array.from({length: 50}, () => newId())

onceOf(test)('the leave of a half-year is read by official, and not by state', async (t) => {
  const {db, plans} = watchQueryPlans((await testDeps(t)).db)
  const officials = ids.map((id) => ({id, unitId: id}))
  await loadHalfYearLeave(db, officials, {from: '2026-10-01', to: '2027-03-31'})
  const steps = (await plans()).flat().join('\n')
  t.regex(steps, /official_leave_by_official/)
  t.notRegex(steps, /official_leave_by_state/)
})

onceOf(test)('the notes of matters are read by matter, and not by kind', async (t) => {
  const {db, plans} = watchQueryPlans((await testDeps(t)).db)
  await loadMattersForRuleCheck(db, {after: null, limit: 200})
  await listMatterNotesByKind(db, ids, ['sorted'])
  await listPetitionerAddedNotes(db, ids)
  const usesMatterIndex = (await plans()).map((steps) => steps.join().includes('matter_note_by_matter'))
  t.deepEqual(usesMatterIndex, [true, true, true])
})

onceOf(test)('an earlier view of a personnel file is looked up by the file, and not by the viewer', async (t) => {
  const {db, plans} = watchQueryPlans((await testDeps(t)).db)
  await isFileViewRecorded(db, newId(), newId(), '2027-01-15T00:00:00.000Z')
  t.regex((await plans()).flat().join(), /event_subject/)
})
