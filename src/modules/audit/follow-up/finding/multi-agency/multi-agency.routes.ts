// The form that writes one finding for several agencies of a round. With `from`, it extends that finding to others.

import {can, type Deps} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {type Ctx, field, formGroup, parseQueryParams, type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {listAuditedAgencies} from '../../../fieldwork/agency/engagement-agency.store.ts'
import type {EngagementAgency} from '../../../fieldwork/agency/engagement-agency.ts'
import {engagementCrumbs} from '../../../fieldwork/engagement/engagement.routes.ts'
import {isConsulting} from '../../../fieldwork/engagement/engagement.ts'
import {sectionedFormView} from '../../../fieldwork/stage/stage-form.ts'
import {loadInspectableEngagement} from '../../../fieldwork/team/finding-access.ts'
import {loadFindingFormWidgets} from '../draft/draft.routes.ts'
import {validateFindingAmounts} from '../finding.fields.ts'
import {listEngagementFindings} from '../finding.store.ts'
import {
  acceptsDraftFindings,
  commonFindingPath,
  engagementFindingsPath,
  findingAmountFieldNames,
  groupCommonFindings,
} from '../finding.ts'
import {addCommonFinding, extendFinding} from './multi-agency.actions.ts'
import {buildAgencyAmountFields, buildOwnConditionField, commonFindingFields} from './multi-agency.fields.ts'

const buildRows = (agencies: readonly EngagementAgency[]) =>
  field.rows({
    keys: agencies.map(({agencyId}) => agencyId),
    fieldsOf(key) {
      const agency = agencies.find(({agencyId}) => agencyId === key)?.agencyName ?? ''
      const ticked = field.checkbox({label: 'commonFinding.field.ticked', values: {agency}})
      return {ticked, ownCondition: buildOwnConditionField(agency), ...buildAgencyAmountFields(agency)}
    },
  })

const sharedNames = Object.keys(commonFindingFields)
const rowNames = ['ticked', 'ownCondition', ...findingAmountFieldNames]

async function load(ctx: Ctx, deps: Deps) {
  const engagement = await loadInspectableEngagement(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'Finding', {unitId: engagement.unitId})) throw forbidden()
  const from = ctx.state.body.from ?? parseQueryParams(ctx).from
  const all = await listEngagementFindings(deps.db, engagement.id)
  const source = from ? orNotFound(all.find(({id}) => id === from)) : undefined
  const members = groupCommonFindings(all).find((group) => source && group.includes(source)) ?? []
  const audited = await listAuditedAgencies(deps.db, engagement.id)
  return {
    ...engagement,
    source,
    agencies: audited.filter(({agencyId}) => !members.some((it) => it.agencyId === agencyId)),
  }
}
type Loaded = Awaited<ReturnType<typeof load>>

export function commonFindingRoutes(router: Routes, deps: Deps): void {
  formGroup<Loaded>(router, deps, {
    messages: 'commonFinding',
    above: (row, t) => [...engagementCrumbs(row, t), {label: t('finding.many'), href: engagementFindingsPath(row.id)}],
  })('add', {
    path: commonFindingPath(':id'),
    load: (ctx) => load(ctx, deps),
    messages: 'finding',
    requireOpen(read) {
      if (isConsulting(read) || !acceptsDraftFindings(read)) throw conflict('finding.problem.notNow')
      if (read.agencies.length === 0) throw conflict('commonFinding.problem.allHaveIt')
    },
    fields: {
      ...commonFindingFields,
      title: field.asRemovableField(commonFindingFields.title),
      severity: field.asRemovableField(commonFindingFields.severity),
      agencies: buildRows([]),
    },
    adapt: ({agencies, source}) => ({
      ...(source && Object.fromEntries(sharedNames.map((name) => [name, null]))),
      agencies: buildRows(agencies),
    }),
    async widgets({id: engagementId, agencyId, source}, _, ctx) {
      const {severity, category, seriousNotedOn, papers} = await loadFindingFormWidgets(ctx, deps, {
        engagementId,
        agencyId,
      })
      return source ? {} : {severity, category, seriousNotedOn, papers}
    },
    suggest: ({criteria}) => ({criteria}),
    page: ({source, title}, t) => ({
      lead: source ? t('commonFinding.extendLead', {title: source.title}) : t('finding.form.lead', {title}),
      ...(source && {title: t('commonFinding.extend'), hidden: [{name: 'from', value: source.id}]}),
    }),
    ...sectionedFormView(({agencies}: Loaded, t) => [
      {title: t('commonFinding.shared'), fields: sharedNames},
      {
        title: t('commonFinding.agencies'),
        fields: [],
        grid: {
          head: [
            t('audit.agency'),
            t('commonFinding.head.ticked'),
            ...rowNames.slice(1).map((name) => t(`finding.field.${name}`)),
          ],
          rows: agencies.map(({agencyId, agencyName}) => ({
            label: agencyName,
            fields: rowNames.map((name) => rowField(name, agencyId)),
          })),
        },
      },
    ]),
    check: ({agencies = []}) => [
      ...(agencies.some(({ticked}) => ticked) ? [] : [buildFieldError('', 'commonFinding.problem.none')]),
      ...agencies.flatMap(({key, ticked, ...own}) =>
        [
          ...validateFindingAmounts(own),
          ...(!ticked && Object.values(own).some((value) => value !== null)
            ? [buildFieldError('ticked', 'commonFinding.problem.notTicked')]
            : []),
        ].map((problem) => ({...problem, field: rowField(problem.field, key)})),
      ),
    ],
    async run(tx, {id, source}, {agencies, title, severity, ...shared}) {
      const parts = agencies.flatMap(({key: agencyId, ticked, ...own}) => (ticked ? {agencyId, ...own} : []))
      if (source) return extendFinding(tx, id, source.id, parts)
      await addCommonFinding(tx, id, {...shared, title: title ?? '', severity: severity ?? ''}, parts)
    },
  })
}
