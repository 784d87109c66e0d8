// The list of processing activities, which every user may read.
import {canSome, type Deps, type Translate} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {defineList, translatedCodes} from '#services/lists'
import {privacyCrumb} from '../privacy.ts'
import {
  processingActivitiesPath,
  processingActivityPath,
  processingActivitySubject,
  selectProcessingActivities,
} from './activity.store.ts'
import {listProcessingActivities, type ProcessingActivity} from './activity.ts'

/** Lists all processing activities. Before the units are imported, only the built-in activities exist. */
export async function loadProcessingActivities({db}: Deps, t: Translate) {
  const unitId = await findRootUnitId(db)
  return listProcessingActivities(unitId === null ? [] : await selectProcessingActivities(db, unitId), t)
}

/** The tone of each state, by the end of its message key. */
const tones = {open: 'attention', whole: 'good', 'field.ended': 'neutral'}

const stateOf = ({row}: ProcessingActivity) => (row ? (row.ended ? 'field.ended' : 'whole') : 'open')

export const processingActivityBadge = (activity: ProcessingActivity, t: Translate) => ({
  tone: tones[stateOf(activity)],
  label: t(`processing.${stateOf(activity)}`),
})

export const processingActivityList = defineList<ProcessingActivity>({
  path: processingActivitiesPath,
  title: 'processing.many',
  allows: () => true,
  isGrouped: false,
  exports: false,
  open: ({deps, ability, t}) => ({
    columns: [
      {name: 'name', label: t('processing.field.name'), value: (it) => it.name, sortOnly: true},
      {name: 'whom', label: t('processing.field.whom'), value: (it) => it.whom, sortOnly: true},
      {
        name: 'where',
        label: t('processing.where'),
        value: (it) => (it.isOwn ? 'inside' : 'outside'),
        ...translatedCodes(['inside', 'outside'], 'processing', t),
        width: 'nowrap',
      },
      {
        name: 'state',
        label: t('privacy.state'),
        value: stateOf,
        ...translatedCodes(Object.keys(tones), 'processing', t),
        tone: (it) => tones[stateOf(it)],
      },
    ],
    readAll: () => loadProcessingActivities(deps, t),
    href: ({key}) => processingActivityPath(key),
    page: () => ({
      above: [privacyCrumb(t)],
      lead: t('processing.lead'),
      links: [{label: t('processing.print'), href: `${processingActivitiesPath}/print`}],
      add: canSome(ability, 'edit', processingActivitySubject) && {
        label: t('processing.add'),
        href: `${processingActivitiesPath}/new`,
      },
    }),
  }),
})
