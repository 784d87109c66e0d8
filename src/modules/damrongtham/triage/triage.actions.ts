import type {Deps, Tx} from '#core'
import {conflict, invalid} from '#lib'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {field, type Input, type VersionedInput} from '#web'
import {optionalChoice} from '#web/fields'
import {barPeopleInvolvedInMatter} from '../concern/concern.actions.ts'
import {type InvolvedPeopleAnswer, peopleConcernedFields} from '../concern/concern.form.ts'
import {matterActionDateField} from '../desk/matter-form.ts'
import {officeDefinedSelectField} from '../entry/entry.fields.ts'
import {loadCentreLetterSigning} from '../letters/signing.ts'
import {addMatterNote} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {matterNatures} from '../matter/matter.ts'
import {closeLockedMatter, validateMatterClosureDetails} from '../notification/closing.actions.ts'
import {fieldErrorIf, listPetitionerChannels} from '../notification/notification.actions.ts'
import {
  matterClosingFields,
  petitionerLetterSignerField,
  textFieldMessageKeys,
} from '../notification/notification.fields.ts'
import {maxMatterTextLength, petitionerChannels, translateToThai} from '../notification/notification.ts'
import {updateMatterTimelines, validateMatterActionDate} from '../report/timeline.store.ts'
import {canTriageMatter} from './triage.ts'

export const triageFields = {
  end: field.radios(['ours', 'advised', 'referred', 'hr'], 'sorting.end', {label: 'sorting.whose'}),
  ...peopleConcernedFields,
  topic: officeDefinedSelectField([]),
  nature: field.select(matterNatures, 'matter.nature'),
  importance: officeDefinedSelectField([]),
  urgent: field.checkbox({optional: true}),
  words: field.textarea(maxMatterTextLength, {...textFieldMessageKeys('sorting'), optional: true}),
  elsewhere: matterClosingFields.elsewhere,
  way: field.custom(
    {kind: 'radios', label: 'sorting.way', help: 'sorting.wayHelp'},
    optionalChoice([...petitionerChannels, 'later']),
  ),
  signer: petitionerLetterSignerField,
  sortedOn: matterActionDateField('matter.field.sortedOn'),
}
export type TriageInput = Input<typeof triageFields>
type TriageRequest = Omit<
  VersionedInput<typeof triageFields>,
  'sortedOn' | 'signer' | keyof typeof peopleConcernedFields
> & {
  sortedOn?: Day | null
  signer?: string | null
}

const unansweredConcern: InvolvedPeopleAnswer = {bars: null, problems: []}

/**
 * Triages a matter: classifies it and records who should handle it. A matter for the HR group keeps its state until it
 * is handed over.
 * @throws Refusal not-found; forbidden; conflict; invalid
 */
export async function triageMatter(tx: Tx, deps: Deps, id: string, input: TriageRequest, concern = unansweredConcern) {
  const {end, nature, topic, importance, urgent, words: text, elsewhere, version} = input
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  const onDay = input.sortedOn ?? tx.today
  const ending =
    end === 'advised' || end === 'referred' ? {outcome: end, words: text, elsewhere, closedOn: onDay} : null
  if (!canTriageMatter(matter) || (ending && matter.state !== 'new')) throw conflict('sorting.problem.sorted')
  const channel = input.way === 'later' ? null : input.way
  const isForHr = (await readSetting(tx.db, 'centre.hrTopics', tx.today)).includes(topic ?? '')
  const problems = [
    ...concern.problems,
    ...(await validateMatterActionDate(tx, matter, 'sortedOn', onDay)),
    ...fieldErrorIf('topic', 'form.choiceRequired', topic === null && end !== 'hr'),
    ...fieldErrorIf('words', 'sorting.problem.whyOurs', end === 'ours' && isForHr && text === null),
    ...(ending ? validateMatterClosureDetails(ending, false) : []),
    ...fieldErrorIf('elsewhere', 'sorting.problem.notElsewhere', !ending && elsewhere !== null),
  ]
  if (ending && channel && !(await listPetitionerChannels(deps, tx.db, matter)).includes(channel))
    problems.push({field: 'way', message: {key: 'telling.problem.way'}})
  if (problems.length > 0) throw invalid(problems)
  if (end === 'ours')
    await addMatterNote(tx, deps, matter, {kind: 'sorted', onDay, words: text ?? translateToThai('sorting.end.ours')})
  if (end === 'hr' && text !== null) await addMatterNote(tx, deps, matter, {kind: 'note', onDay, words: text})
  const kind = {nature, topic, importance, urgent: Number(urgent)}
  if (concern.bars) await barPeopleInvolvedInMatter(tx, matter, concern.bars)
  // A matter for the HR group is visible only to the centre until it is handed over.
  const readers = {centreOnly: end === 'hr' ? 1 : null, ...(concern.bars && {concernAskedOn: tx.today})}
  await matters.change(tx, matter, {...kind, ...readers, ...(end === 'ours' && {state: 'ours'})}, 'sorted', {
    after: {sortedOn: onDay},
  })
  await updateMatterTimelines(tx, [id], onDay)
  if (!ending) return
  // The form offered its signers before it was known whom the matter concerns. If that bars the choice, the usual signer
  // of such a matter signs.
  const signing =
    concern.bars?.length &&
    (await loadCentreLetterSigning(deps, tx.db, {unitId: matter.unitId, matterId: id, day: onDay}))
  const signer = signing && !signing.signers.some((each) => each.id === input.signer) ? null : input.signer
  await closeLockedMatter(tx, deps, await matters.locked(tx, id, null), {...ending, signer}, channel)
}
