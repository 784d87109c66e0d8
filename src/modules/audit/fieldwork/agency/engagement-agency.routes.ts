// The forms that change an audit's agencies and their dates, and that take an agency out of a round.

import type {Deps} from '#core'
import {conflict} from '#lib'
import {type Ctx, createChildEntryLoader, field, formGroup, type Routes, withdrawalForm} from '#web'
import {optionalCheckboxValuesSchema} from '#web/fields'
import {listAuditableAgencies, listRoundAgencyOptions} from '../../agencies.ts'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {enclosingSpan} from '../../planning/schedule/working-time.ts'
import {createEngagementLoader, engagementCrumbs} from '../engagement/engagement.routes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {findFieldworkSpan} from '../engagement/engagement.ts'
import {assertCombinedVersionUnchanged, calculateCombinedVersion, sectionedFormView} from '../stage/stage-form.ts'
import {auditedAgencyWithdrawal, changeAuditedAgencies, listFixedAgencyIds} from './engagement-agency.actions.ts'
import {listAuditedAgencies} from './engagement-agency.store.ts'
import {
  canChangeAgencies,
  canOpenAgenciesForm,
  type EngagementAgency,
  engagementAgenciesPath,
} from './engagement-agency.ts'
import {
  adaptVisitFields,
  askAboutVisitsOutside,
  buildVisitsGrid,
  readVisitValues,
  validateVisits,
  visitFields,
} from './visit-dates.fields.ts'

const fields = {
  agencyIds: field.custom({kind: 'checkboxes', label: 'audit.agency', help: true}, optionalCheckboxValuesSchema()),
  divides: field.checkbox({help: true}),
  ...visitFields,
}

export function engagementAgencyRoutes(router: Routes, deps: Deps): void {
  const loadEngagement = createEngagementLoader(deps, 'lead')
  const form = formGroup<EngagementRow>(router, deps, {messages: 'engagementAgency', above: engagementCrumbs})
  async function load(ctx: Ctx) {
    const engagement = await loadEngagement(ctx)
    const agencies = await listAuditedAgencies(deps.db, engagement.id)
    return {
      ...engagement,
      agencies,
      fixed: await listFixedAgencyIds(deps.db, engagement),
      isOpen: canChangeAgencies(engagement),
    }
  }
  type Loaded = Awaited<ReturnType<typeof load>>
  const versionOf = ({agencies}: Loaded) => calculateCombinedVersion(agencies)
  form('change', {
    path: engagementAgenciesPath(':id'),
    load,
    requireOpen(read) {
      if (!canOpenAgenciesForm(read, read.agencies)) throw conflict('engagementAgency.problem.tooLate')
    },
    fields,
    adapt: ({agencies}) => adaptVisitFields(agencies),
    async widgets({agencies, fixed, isOpen, notifiedOn, fieldworkEndedOn}) {
      const options = listRoundAgencyOptions(
        await listAuditableAgencies(deps.db),
        agencies.map(({agencyId}) => agencyId),
      )
      return {
        agencyIds: isOpen ? {options: options.map((it) => ({...it, fixed: fixed.includes(it.value)}))} : null,
        divides: notifiedOn && !fieldworkEndedOn && agencies.length > 1 ? {} : null,
      }
    },
    values: ({agencies}) => ({agencyIds: agencies.map(({agencyId}) => agencyId), ...readVisitValues(agencies)}),
    version: versionOf,
    ...sectionedFormView(({id, agencies, isOpen, notifiedOn}: Loaded, t) => [
      {
        title: t('stage.section.days'),
        fields: ['divides'],
        note:
          agencies.length > 1
            ? t(notifiedOn ? 'engagementAgency.help.notified' : 'engagementAgency.help.visits')
            : null,
        grid: buildVisitsGrid(agencies, t),
      },
      {
        title: t('engagementAgency.title'),
        fields: ['agencyIds'],
        links: (isOpen && agencies.length > 1 ? agencies : []).map((it) => ({
          label: t('engagementAgency.withdraw', {agency: it.agencyName}),
          href: `${engagementAgenciesPath(id)}/${it.id}/withdrawal`,
        })),
      },
    ]),
    check: ({visits}) => validateVisits(visits),
    async questions(read, {visits, divides}) {
      const span =
        findFieldworkSpan(read) ?? enclosingSpan(await listSlotsTrimmedAtDeparture(deps.db, read, deps.clock.today()))
      return divides ? [] : askAboutVisitsOutside(read.agencies, visits, span)
    },
    run(tx, read, input, {version}) {
      assertCombinedVersionUnchanged({version: versionOf(read)}, version)
      return changeAuditedAgencies(tx, read.id, input)
    },
  })
  formGroup<EngagementRow & {entry: EngagementAgency}>(router, deps, {
    messages: 'engagementAgency',
    above: engagementCrumbs,
  })('withdrawal', {
    path: `${engagementAgenciesPath(':id')}/:agency/withdrawal`,
    load: createChildEntryLoader(deps, loadEngagement, listAuditedAgencies, 'agency'),
    ...withdrawalForm(deps, auditedAgencyWithdrawal),
    lead: ({entry}) => ({agency: entry.agencyName}),
  })
}
