import {can, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {uploadsOf} from '#services/files'
import {fiscalYearOf} from '#thai'
import {type Ctx, callerOf, changing, type Done, type FormState, formRoute, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {agenciesById, agencyOptions} from '../../agencies.ts'
import {ownAuditUnit} from '../../own-unit.ts'
import {readerOf} from '../../reader.ts'
import {findingOf} from '../finding.routes.ts'
import {findings} from '../finding.store.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {isFollowedUp} from '../follow-up/follow-up.ts'
import {severitiesOn} from '../severity.ts'
import type {FindingTable} from '../tables.ts'
import {correctOtherFinding, registerFinding} from './others.actions.ts'
import {correctionPage, newOtherFindingPage, type OtherFindingChoices} from './others.page.ts'
import {subjectOf, subjectsSince} from './others.store.ts'
import {otherFinding, otherFindingCorrection, othersPath} from './others.ts'
import {replyRoutes} from './reply.routes.ts'

/** Runs a change on the record named by the address. */
const change = changing(findingOf, findingPath, 'followUp.said.')

/**
 * Findings of other bodies. Register before the routes of a single finding, whose `:id` would match these addresses
 * too.
 */
export function otherFindingRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${othersPath}/new`,
    action: othersPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  formRoute(router, {
    path: `${findingsPath}/:id/correction`,
    show: (ctx, formState) => showCorrection(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'corrected', (tx, id) =>
        correctOtherFinding(tx, id, readForm(otherFindingCorrection, ctx.state.body)),
      ),
  })
  replyRoutes(router, deps)
}

/** Other bodies look back: the subjects of this many earlier years are offered too. */
const yearsBack = 3

async function choicesFor(ctx: Ctx, deps: Deps, row: FindingTable | undefined): Promise<OtherFindingChoices> {
  const {ability} = ctx.state.caller
  const agencies = await agenciesById(deps.db, ability)
  const offered = await subjectsSince(deps.db, ability, fiscalYearOf(deps.clock.today()) - yearsBack)
  const chosen = await subjectOf(deps.db, ability, row?.auditableId ?? null)
  return {
    agencies: agencyOptions([...agencies.values()], row?.agencyId),
    subjects: [...(chosen ? [chosen] : []), ...offered.filter(({id}) => id !== chosen?.id)].map((subject) => ({
      value: subject.id,
      label: `${subject.name} · ${agencies.get(subject.agencyId)?.name ?? ''} (${subject.fiscalYear})`,
    })),
    severities: await severitiesOn(deps.db, deps.clock.today()),
  }
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const reader = readerOf(ctx, deps)
  const unit = await ownAuditUnit(deps.db, reader.ability, 'draft', 'Finding')
  if (!can(reader.ability, 'draft', 'Finding', {unitId: unit.id})) throw forbidden()
  const {letterOf} = queryOf(ctx)
  const found = letterOf && idPattern.test(letterOf) ? await findings.one(deps.db, reader.ability, letterOf) : undefined
  const before = found?.engagementId === null ? found : undefined
  const page = newOtherFindingPage(await choicesFor(ctx, deps, before), before, formState, reader.t)
  show(ctx, deps, 'form', page, formState.status)
}

async function showCorrection(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await findingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  if (row.engagementId !== null) throw notFound()
  if (!can(reader.ability, 'draft', 'Finding', row)) throw forbidden()
  if (formState.values === null && !isFollowedUp(row)) throw conflict('followUp.problem.notOpen')
  const page = correctionPage(row, await choicesFor(ctx, deps, row), formState, reader)
  show(ctx, deps, 'audit/finding/form', page, formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'Finding')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    findingPath(
      await registerFinding(tx, unit.id, readForm(otherFinding, ctx.state.body), uploadsOf(ctx.state.uploads)),
    ),
  )
  return {location, flash: {key: 'followUp.said.registered'}, created: true}
}
