import type {Deps, Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {isConfirmedAccessExclusion} from '../concern/concern.actions.ts'
import {
  type InvolvedPeopleAnswer,
  loadAgencyHeadField,
  parsePeopleConcernedForm,
  prefillPeopleConcernedForm,
} from '../concern/concern.form.ts'
import {buildAccessBarListItems, redirectAfterAccessBarChange} from '../concern/concern.routes.ts'
import {listMatterAccessExclusions} from '../concern/concern.store.ts'
import {createMatterFormGroup, hasFormFieldParseFailure, prefixIntroWithMatterTitle} from '../desk/matter-form.ts'
import {officeDefinedSelectField} from '../entry/entry.fields.ts'
import {buildMatterChoices} from '../entry/entry.ts'
import {handoverPath} from '../handover/handover.ts'
import {matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {petitionerLetterPart} from '../notification/letter.ts'
import {listPetitionerChannels} from '../notification/notification.actions.ts'
import {replyChannelOptions} from '../notification/notification.fields.ts'
import {loadCentreOptionLists} from '../option-lists.ts'
import {validateMatterActionDate} from '../report/timeline.store.ts'
import {type TriageInput, triageFields, triageMatter} from './triage.actions.ts'
import {canTriageMatter, listTriageOutcomes, triagePath} from './triage.ts'

export function triageRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const topicsForHr = () => readSetting(db, 'centre.hrTopics', clock.today())
  const form = createMatterFormGroup(router, deps, 'matter')
  form('sorting', {
    path: triagePath(':id'),
    elsewhere: (matter) => (canTriageMatter(matter) ? null : matterPath(matter.id)),
    fields: triageFields,
    async adapt(matter) {
      const {topic, importance} = buildMatterChoices(await loadCentreOptionLists(db, clock.today()), matter)
      return {
        ...(await loadAgencyHeadField(deps, matter.unitId)),
        topic: officeDefinedSelectField(topic),
        importance: officeDefinedSelectField(importance),
      }
    },
    part: petitionerLetterPart(deps, 'sortedOn'),
    async widgets(matter, t, {state}) {
      const topics = (await topicsForHr()).join(', ')
      const ends = listTriageOutcomes(matter).map((value) => ({
        value,
        label: t(`sorting.end.${value}`),
        help: t(`sorting.endHelp.${value}`, {topics}),
      }))
      const names = buildAccessBarListItems(
        (await listMatterAccessExclusions(db, matter.id)).filter(isConfirmedAccessExclusion),
        t,
      ).map(({label}) => label)
      const closedTo = names.length > 0 && {help: 'concern.help.already', values: {names: names.join(', ')}}
      const channelOptions = replyChannelOptions(matter, await listPetitionerChannels(deps, db, matter), t)
      return {
        end: {options: ends},
        named: {...closedTo, optional: names.length > 0 || matter.concernAskedOn !== null},
        topic: {optional: false},
        way: {options: [...channelOptions, {value: 'later', label: t('sorting.later')}]},
        ...(!channelOptions.some(({value}) => value === 'letter') && {signer: null}),
        ...(matter.state === 'ours' && !state.body.elsewhere && {elsewhere: null, way: null, signer: null}),
      }
    },
    async values(matter) {
      const {nature, topic, importance, urgent, state, replyWay} = matter
      const isAdvice = state === 'new' && (nature === 'advice' || nature === 'information')
      const end = (await topicsForHr()).includes(topic ?? '') ? 'hr' : isAdvice ? 'advised' : 'ours'
      const channel = (await listPetitionerChannels(deps, db, matter)).find((each) => each === replyWay) ?? 'later'
      return {
        end,
        nature,
        topic,
        importance,
        urgent,
        way: channel,
        ...prefillPeopleConcernedForm(await listMatterAccessExclusions(db, matter.id)),
      }
    },
    version: ({version}) => version,
    page: prefixIntroWithMatterTitle('sorting'),
    check: async (input, matter) =>
      hasFormFieldParseFailure(input)
        ? [
            ...(await readTriageConcern(db, clock.today(), matter, input)).problems,
            ...(await validateMatterActionDate({db, today: clock.today()}, matter, 'sortedOn', input.sortedOn)),
          ]
        : [],
    async run(tx, matter, input, {version}) {
      await triageMatter(
        tx,
        deps,
        matter.id,
        {...input, version},
        await readTriageConcern(tx.db, tx.today, matter, input),
      )
      return input.end
    },
    redirect: redirectAfterTriage,
    respond: (end, matter, ctx) =>
      redirectAfterAccessBarChange(ctx, deps, redirectAfterTriage(end, matter), `sorting.said.${end}`),
  })
}

const redirectAfterTriage = (end: string, {id}: MatterTable) => (end === 'hr' ? handoverPath : matterPath)(id)

/**
 * Parses the triage form's question about which officials the matter concerns. An answer is mandatory unless one
 * is already recorded.
 */
async function readTriageConcern(
  db: Reader,
  day: Day,
  matter: MatterTable,
  input: Partial<TriageInput>,
): Promise<InvolvedPeopleAnswer> {
  const settledBars = (await listMatterAccessExclusions(db, matter.id)).filter(isConfirmedAccessExclusion)
  const concern = await parsePeopleConcernedForm({db, provinceId: matter.unitId, day}, input, settledBars)
  if (concern.bars || input.end === 'hr') return concern
  const isAnswered = matter.concernAskedOn !== null || settledBars.length > 0
  return isAnswered
    ? {bars: [], problems: []}
    : {bars: null, problems: [buildFieldError('named', 'concern.problem.unanswered')]}
}
