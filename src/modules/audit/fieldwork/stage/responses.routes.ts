// The forms for responding to all findings of an audit at once, filled in by the agency or by an auditor from the
// agency's letter.

import {can, type Deps, type Tx} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {createSignerWidgets} from '#services/signatures'
import {type Ctx, formGroup, type Input, parseQueryParams, type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {
  findVisibleAuditNotice,
  hasAgencyHeadAccount,
  listAgencyEngagementFindings,
} from '../../follow-up/auditee/notice.store.ts'
import {
  agencyAuditsPath,
  agencyFindingPath,
  needsAgencyResponse,
  responsesPath,
} from '../../follow-up/auditee/notice.ts'
import {confirmResponse, saveFindingResponse} from '../../follow-up/auditee/response.actions.ts'
import {responseFields} from '../../follow-up/auditee/response.fields.ts'
import {
  clearUnusedResponseDefaults,
  findCurrentResponses,
  findingResponseDefaults,
} from '../../follow-up/auditee/response.ts'
import {findingVersionNumber} from '../../follow-up/finding/answer/answer.ts'
import {listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {displayedFindingParts, findingPath} from '../../follow-up/finding/finding.ts'
import {listFindingResponses} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {engagementPath} from '../engagement/engagement.ts'
import {loadEngagementWithDetails} from '../programme/programme-loaders.ts'
import {runActionsCollectingErrors} from './compose.ts'
import {buildFindingFormSections, type FindingWithResponse, withLatestResponses} from './finding-sections.ts'
import {
  letterFields,
  letterRowFields,
  listUnansweredByAgency,
  recordLetterForFindings,
  responseTextFields,
  validateLetterRows,
  validateResponseRows,
} from './response-letter.ts'
import {
  assertCombinedVersionUnchanged,
  calculateCombinedVersion,
  createEngagementStageForms,
  flattenRowValues,
  getRecordForFormRow,
  repeatFieldsPerRecord,
  sectionedFormView,
  validateNoFutureDates,
} from './stage-form.ts'

const {files, confirm} = responseFields
const agencyFields = {...responseTextFields, files}

function requireFindings({findings}: {findings: FindingWithResponse[]}): void {
  if (findings.length === 0) throw conflict('stage.problem.nothingToAnswer')
}

export function responsesRoutes(router: Routes, deps: Deps): void {
  agencyRoutes(router, deps)
  letterRoutes(router, deps)
}

/**
 * Loads an engagement's findings that await the audited agency's response. The user needs access to the audit notice or
 * to one of the findings. The notice is not required, because a finding may concern an agency that never received it.
 */
async function loadForAgency({params: {id = ''}, state}: Ctx, {db, clock}: Deps) {
  const {ability} = state.caller
  if (!idPattern.test(id)) throw notFound()
  const own = await listAgencyEngagementFindings(db, ability, id)
  if (own.length === 0 && !(await findVisibleAuditNotice(db, ability, id))) throw notFound()
  const findings: (FindingWithResponse & {agencyName: string})[] = []
  for (const finding of await listEngagementFindings(db, id))
    if (own.some((each) => each.id === finding.id && needsAgencyResponse(each)))
      findings.push({...finding, response: findCurrentResponses(await listFindingResponses(db, finding.id)).waiting})
  const confirms = findings.every((finding) => can(ability, 'confirm', 'Finding', finding))
  const hasHead = confirms || (await hasAgencyHeadAccount(db, findings[0]?.agencyId ?? '', clock.today()))
  const version = calculateCombinedVersion(findings.map(({id, edition, response}) => [id, edition, response?.version]))
  return {title: own[0]?.engagementTitle ?? '', findings, confirms, hasHead, version}
}

function agencyRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'stage',
    load: (ctx) => loadForAgency(ctx, deps),
    above: (_, t) => [{label: t('auditee.title'), href: agencyAuditsPath}],
  })('responses', {
    path: responsesPath(':id'),
    requireOpen: requireFindings,
    fields: {rows: repeatFieldsPerRecord(agencyFields), confirm},
    adapt: ({findings}) => ({rows: repeatFieldsPerRecord(agencyFields, findings)}),
    widgets: ({confirms}) => (confirms ? {} : {confirm: null}),
    values: ({findings}) => flattenRowValues(findings, ({response}) => ({...response})),
    suggest: ({findings}) => ({
      ...flattenRowValues(findings, (finding) =>
        finding.response ? {} : findingResponseDefaults(finding, deps.clock.today()),
      ),
      confirm: true,
    }),
    version: (read) => read.version,
    lead: ({title, findings}) => ({title, count: findings.length}),
    ...sectionedFormView(async ({findings, confirms, hasHead}: Awaited<ReturnType<typeof loadForAgency>>, t) => [
      {title: t('stage.section.noHead'), fields: [], note: hasHead ? null : t('stage.note.noHead')},
      ...(await buildFindingFormSections(deps, findings, {parts: displayedFindingParts, pathOf: agencyFindingPath}, t)),
      {title: t('auditee.response.confirm'), fields: ['confirm'], note: confirms ? null : t('stage.note.headConfirms')},
    ]),
    check: ({rows = []}, {findings}) => [
      ...validateResponseRows(rows),
      ...rows
        .filter(
          ({key, actionDueOn: day}) => day && day < deps.clock.today() && !getRecordForFormRow(findings, key).response,
        )
        .map(({key}) => buildFieldError(rowField('actionDueOn', key), 'auditee.problem.dayPast')),
    ],
    async run(tx, read, {rows, confirm}, {version}) {
      requireFindings(read)
      assertCombinedVersionUnchanged(read, version)
      await runActionsCollectingErrors(async (attempt) => {
        for (const {key, ...row} of rows)
          await attempt(
            () => respond(tx, getRecordForFormRow(read.findings, key), row, confirm),
            (name) => rowField(name, key),
          )
      })
      return confirm
    },
    flash: (isConfirmed) => (isConfirmed ? 'auditee.said.answeredAndConfirmed' : 'auditee.said.answered'),
  })
}

/**
 * Saves the agency's response to one finding. If a staff member drafted the response and the agency's head submits it
 * unchanged, the draft is confirmed rather than replaced, so that it still names its author.
 */
async function respond(
  tx: Tx,
  finding: FindingWithResponse,
  {files, ...typed}: Input<typeof agencyFields>,
  confirm: boolean,
) {
  const {id, response} = finding
  const version = response?.version ?? 0
  const isUntouched =
    response?.returnedOn === null &&
    files.length === 0 &&
    Object.entries(typed).every(([name, value]) => Reflect.get(response, name) === value)
  if (!isUntouched)
    await saveFindingResponse(
      tx,
      id,
      {...clearUnusedResponseDefaults(typed, finding), confirm, version, edition: findingVersionNumber(finding)},
      files,
    )
  else if (confirm) await confirmResponse(tx, id, {version})
}

function letterRoutes(router: Routes, deps: Deps): void {
  createEngagementStageForms(router, deps)('responseLetter', {
    path: `${engagementPath(':id')}/response-letter`,
    async load(ctx: Ctx) {
      const {engagement, file} = await loadEngagementWithDetails(ctx, deps)
      if (!can(ctx.state.caller.ability, 'follow-up', 'Finding', engagement)) throw forbidden()
      const agencies = await listUnansweredByAgency(deps.db, file)
      const requestedAgencyId = ctx.state.body.agency ?? parseQueryParams(ctx).agency
      const agency = requestedAgencyId ? agencies.find(({agencyId}) => agencyId === requestedAgencyId) : agencies[0]
      const findings = agency?.findings ?? []
      return {
        engagement,
        file,
        agency,
        findings: withLatestResponses(findings, []),
        version: calculateCombinedVersion(findings),
      }
    },
    requireOpen: requireFindings,
    fields: {...letterFields, rows: repeatFieldsPerRecord(letterRowFields)},
    adapt: ({findings}) => ({rows: repeatFieldsPerRecord(letterRowFields, findings)}),
    widgets: ({findings: [first]}, t, ctx) =>
      first ? createSignerWidgets(deps, 'agency-answered')(first, t, ctx) : {},
    version: (read) => read.version,
    lead: ({agency}) => ({agency: agency?.agencyName ?? ''}),
    page: ({agency}) => ({hidden: [{name: 'agency', value: agency?.agencyId ?? ''}]}),
    ...sectionedFormView(async ({findings}: {findings: FindingWithResponse[]}, t) => [
      {title: t('stage.section.letter'), fields: Object.keys(letterFields)},
      ...(await buildFindingFormSections(deps, findings, {parts: ['recommendation'], pathOf: findingPath}, t)),
    ]),
    check: ({doneOn, rows = []}) => [
      ...validateNoFutureDates({doneOn}, deps.clock.today()),
      ...validateLetterRows(rows),
    ],
    async run(tx, read, input, {version}) {
      requireFindings(read)
      assertCombinedVersionUnchanged(read, version)
      await recordLetterForFindings(tx, deps, read.findings, input)
    },
  })
}
