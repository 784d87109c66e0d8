import type {Deps} from '#core'
import {conflict} from '#lib'
import {type Ctx, correctionReason, field, formGroup, type Routes} from '#web'
import {assertEngagementOpen, programmeEngagementCrumbs} from '../../fieldwork/programme/programme-loaders.ts'
import {
  assertCombinedVersionUnchanged,
  calculateCombinedVersion,
  loadEngagementForStageForm,
} from '../../fieldwork/stage/stage-form.ts'
import {recordActualDays} from './actual-days.actions.ts'
import {buildActualDaysField, suggestActualDays} from './actual-days.fields.ts'
import {loadTeamWork} from './actual-days.store.ts'
import {actualDaysPath, hasStatedDays, reviewActualDays, takesActualDays} from './actual-days.ts'
import {hoursPath} from './work-hours.ts'

/** The form that states or corrects the whole team's actual days after the fieldwork. */
export function actualDaysRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'actualDays',
    async load(ctx: Ctx) {
      const {engagement, file} = await loadEngagementForStageForm(ctx, deps, 'lead')
      const work = await loadTeamWork(deps.db, file, deps.clock.today())
      return {engagement, work, version: calculateCombinedVersion(work.auditors.map(({spread}) => spread))}
    },
    above: ({engagement}, t) => [
      ...programmeEngagementCrumbs(engagement, t),
      {label: t('programme.hours.title'), href: hoursPath(engagement.id)},
    ],
  })
  form('team', {
    path: actualDaysPath(':id'),
    requireOpen({engagement}) {
      assertEngagementOpen(engagement)
      if (!takesActualDays(engagement)) throw conflict('actualDays.problem.notEnded')
    },
    fields: {actualDays: buildActualDaysField(), reason: field.asRemovableField(correctionReason)},
    adapt: ({work}) => ({actualDays: buildActualDaysField(work.auditors), ...(!hasStatedDays(work) && {reason: null})}),
    suggest: ({work}) => suggestActualDays(work),
    version: ({version}) => version,
    lead: ({work}) => work.period,
    check: ({actualDays = []}, {work}) => reviewActualDays(work, actualDays).problems,
    questions: ({work}, {actualDays}) => reviewActualDays(work, actualDays).questions,
    run(tx, read, {actualDays, reason}, {version}) {
      assertCombinedVersionUnchanged(read, version)
      return recordActualDays(tx, read.engagement.id, actualDays, reason)
    },
  })
}
