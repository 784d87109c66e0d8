import type {Deps} from '#core'
import type {Routes} from '#web'
import {correctionReason, field, formGroup} from '#web'
import {checkPeriod} from '../auditor/auditor.fields.ts'
import {auditorNames} from '../auditor/auditor.store.ts'
import {engagementCrumbs, loadEngagement} from '../engagement/engagement.routes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {mistakeForm} from '../mistake-form.ts'
import {withdrawImpairment} from './impairment.actions.ts'
import {impairmentById} from './impairment.store.ts'
import {correctMember, withdrawMember} from './team.actions.ts'
import {membersOf} from './team.store.ts'
import {teamPath} from './team.ts'

const team = teamPath(':id')

/** The ways back for a member of a team, and for an auditor's own declaration. */
export function teamSlipRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'team',
    above: (row, t) => [...engagementCrumbs(row, t), {label: t('team.title'), href: teamPath(row.id)}],
  })
  const ofMember = mistakeForm({
    load: loadEngagement(deps, 'lead'),
    param: 'member',
    async entries({id}) {
      const rows = await membersOf(deps.db, id)
      const ids = rows.map(({officialId}) => officialId)
      const names = ids.length > 0 ? await auditorNames(deps.db, ids) : null
      return rows.map((row) => ({...row, name: names?.get(row.officialId) ?? ''}))
    },
    describe: ({name}) => name,
  })
  form('memberMistake', {
    path: `${team}/members/:member/mistake`,
    ...ofMember,
    run: (tx, {id, entry}, {reason}) => withdrawMember(tx, id, entry.id, reason),
  })
  form('correction', {
    path: `${team}/members/:member/correction`,
    load: ofMember.load,
    fields: {
      fromDay: field.date(),
      toDay: field.omissible(field.date({label: 'team.field.lastDay'})),
      reason: correctionReason,
    },
    // leaving and rejoining have their own forms, which check what bars him
    adapt: ({entry}) => (entry.toDay === null ? {toDay: null} : {}),
    values: ({entry: {fromDay, toDay}}) => ({fromDay, toDay}),
    version: ({entry}) => entry.version,
    page: ({entry}) => ({lead: entry.name}),
    check: checkPeriod,
    run: (tx, {id, entry}, input, {version}) => correctMember(tx, id, entry.id, {...input, version}),
  })
  form('impairmentMistake', {
    path: `${team}/impairments/:impairment/mistake`,
    ...mistakeForm({
      load: loadEngagement(deps, 'work'),
      param: 'impairment',
      entries: async ({id}, {params, state}) => {
        const row = await impairmentById(deps.db, id, String(params.impairment))
        return row && row.officialId === state.caller.actor.officialId ? [row] : []
      },
      describe: ({what}) => what,
    }),
    run: (tx, {id, entry}, {reason}) => withdrawImpairment(tx, id, entry.id, reason),
  })
}
