// The approvers that the forms for paper leave offer. Who may sign depends on the leave, on the official's unit on the
// date of the decision and on the stated capacity, so the offer follows what has been typed.
import type {Deps} from '#core'
import {type SigningPolicy, signerWidget} from '#services/signatures'
import {type Ctx, type Input, parseFormInput, parseQueryParams} from '#web'
import {unitDirectory} from '../unit/unit-directory.ts'
import {determineLeaveApprover} from './approver.ts'
import {loadLeaveSigningAuthority} from './approver-signature.ts'
import {loadLeaveLaw} from './law.ts'
import {leaveDayCalculatorFields, leaveSignatureFields, toLeaveRuleColumns, validateLeaveDates} from './leave.fields.ts'
import {findLeaveFormSignerName} from './leave.page.ts'
import type {LeaveRow} from './leave.store.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {findUnitAtLeaveDecision, type OfficialLeaveProfile} from './person.ts'

const {decidedOn, signedAs} = leaveSignatureFields
const decidingFields = {...leaveDayCalculatorFields, decidedOn, signedAs}

/** Reads the fields that decide who may sign. While the user types, the page's script sends them in the query. */
const readDecidingFields = (ctx: Ctx) =>
  parseFormInput<Input<typeof decidingFields>>(decidingFields, {
    body: ctx.method === 'POST' ? ctx.state.body : parseQueryParams(ctx),
  }).partial

async function offerApprovers(
  deps: Deps,
  ctx: Ctx,
  leave: Parameters<typeof loadLeaveSigningAuthority>[1],
  day: string | undefined,
  findExpectedName?: SigningPolicy['findExpectedName'],
) {
  const typing = {...deps, actor: ctx.state.caller.actor}
  const power = await loadLeaveSigningAuthority(typing, leave)
  return {decidedByName: await signerWidget(typing, {...power, findExpectedName}, day)}
}

const noFurtherFacts = {birthOn: null, ceremonyOn: null, spousePostedOn: null, returnedFrom: null, hasCertificate: null}

/** Offers the approvers of new leave. Nobody is offered until its type and dates are known. */
export async function offerPaperLeaveApprovers(deps: Deps, ctx: Ctx, person: OfficialLeaveProfile) {
  const {db} = deps
  const {
    kind,
    from,
    to = null,
    startsAtNoon = false,
    endsAtNoon = false,
    decidedOn,
    signedAs = null,
  } = readDecidingFields(ctx)
  const span = kind && from && {kind, from, to, startsAtNoon, endsAtNoon}
  if (!span || validateLeaveDates(span).length > 0) return {decidedByName: {help: 'leave.help.approverLater'}}
  const request = {...toLeaveRuleColumns({...span, ...noFurtherFacts}), askedOn: decidedOn ?? deps.clock.today()}
  const unitId = findUnitAtLeaveDecision(person, decidedOn ?? null)
  const around = {db, directory: await unitDirectory(db), law: await loadLeaveLaw(deps, db)}
  const approver = await determineLeaveApprover({...person, unitId}, request, around)
  return offerApprovers(deps, ctx, {officialId: person.id, unitId, approver, signedAs}, decidedOn)
}

/** Offers the approvers of a pending request or cancellation, and proposes the one whom its printout names. */
export async function offerDecisionApprovers(deps: Deps, ctx: Ctx, row: LeaveRow) {
  const {decidedOn, signedAs = null} = readDecidingFields(ctx)
  const person = (await loadOfficialLeaveProfiles(deps.db, [row.officialId])).get(row.officialId)!
  const leave = {...row, unitId: findUnitAtLeaveDecision(person, decidedOn ?? null), signedAs}
  return offerApprovers(deps, ctx, leave, decidedOn, () => findLeaveFormSignerName(deps, row))
}
