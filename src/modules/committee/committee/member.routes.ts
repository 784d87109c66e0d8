import type {Deps} from '#core'
import {invalidField, notFound} from '#lib'
import {postsFound} from '#modules/personnel'
import {fullName} from '#thai'
import {type Ctx, changing, type Done, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {committeeOf, committeeToKeep, readerOf} from './committee.routes.ts'
import {committeePath, committeesPath, memberEnd, termRenewal} from './committee.ts'
import {endForm, renewalForm} from './committee-form.page.ts'
import {kindOn} from './committee-kind.ts'
import {changeMember, endMember, nameMember, renewMember} from './member.actions.ts'
import {seatsOf} from './member.store.ts'
import {chooseForm, memberChangeForm, memberForm} from './member-form.page.ts'
import {askedOf, governorPost, type MemberFormQuery, memberChange, newMember} from './member-form.ts'
import {accountNameOf, officialsToSeat} from './member-record.store.ts'

const members = `${committeesPath}/:id/members`
const change = changing(committeeOf, committeePath, 'committee.said.')
const offered = 20

export function memberRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${members}/new`,
    action: members,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  formRoute(router, {
    path: `${members}/:member/change`,
    show: (ctx, formState) => showChange(ctx, deps, formState),
    submit: (ctx) => submitChange(ctx, deps),
  })
  formRoute(router, {
    path: `${members}/:member/renewal`,
    show: async (ctx, formState) => {
      const {committee, seat} = await seatToKeep(ctx, deps)
      show(ctx, deps, 'form', renewalForm(committee, seat, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'renewed', (tx, id) =>
        renewMember(tx, id, String(ctx.params.member), readForm(termRenewal, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${members}/:member/end`,
    show: async (ctx, formState) => {
      const {committee, seat} = await seatToKeep(ctx, deps)
      show(ctx, deps, 'form', endForm(committee, seat, formState, readerOf(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'ended', (tx, id) =>
        endMember(tx, id, String(ctx.params.member), readForm(memberEnd, ctx.state.body)),
      ),
  })
}

async function seatToKeep(ctx: Ctx, deps: Deps): Promise<{committee: CommitteeTable; seat: CommitteeMemberTable}> {
  const committee = await committeeToKeep(ctx, deps)
  const seat = (await seatsOf(deps.db, [committee.id])).find(({id}) => id === ctx.params.member)
  if (!seat) throw notFound()
  return {committee, seat}
}

const text = (value: unknown): string => (typeof value === 'string' ? value.trim().slice(0, 100) : '')

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const committee = await committeeToKeep(ctx, deps)
  const reader = readerOf(ctx, deps)
  const kind = kindOn(committee.kind, reader.today)
  const from = {...ctx.query, ...ctx.state.body}
  const params = askedOf(from, kind)
  const replacesId = text(from.replacesId)
  if (!params) {
    const capacity = kind.seats.find((seat) => seat.capacity === from.capacity)?.capacity ?? null
    return show(
      ctx,
      deps,
      'committee/member/choose',
      chooseForm({committee, kind, capacity, replacesId}, reader),
      formState.status,
    )
  }
  const seats = await seatsOf(deps.db, [committee.id])
  const followed = new Set(seats.flatMap(({replacesId}) => replacesId ?? []))
  const before = seats.filter(({id, capacity}) => capacity === params.capacity && !followed.has(id))
  const q = text(from.q)
  const form = {committee, kind, asked: params, q, found: await foundFor(ctx, deps, params, q), before, replacesId}
  show(ctx, deps, 'committee/member/form', memberForm(form, formState, reader), formState.status)
}

/** Officials or posts found by part of their name. The governor's post is always offered. */
async function foundFor(ctx: Ctx, deps: Deps, {way}: MemberFormQuery, q: string) {
  const {ability} = ctx.state.caller
  if (way === 'person') return []
  if (way === 'official') {
    const rows = q === '' ? [] : await officialsToSeat(deps.db, ability, q, offered)
    return rows.map((row) => ({
      value: row.id,
      label: [fullName(row), row.positionTitle, row.unitName].filter(Boolean).join(' · '),
    }))
  }
  const posts = q === '' ? [] : await postsFound(deps.db, ability, 'seat', q, offered)
  return [
    {value: governorPost, label: readerOf(ctx, deps).t('committee.governor')},
    ...posts.map(({id, number, title, unitName}) => ({value: id, label: `${title} (${number}) · ${unitName}`})),
  ]
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const committee = await committeeToKeep(ctx, deps)
  const kind = kindOn(committee.kind, deps.clock.today())
  const params = askedOf(ctx.state.body, kind)
  if (!params) throw invalidField('capacity', 'form.required')
  return change(ctx, deps, 'named', (tx, id) =>
    nameMember(tx, id, params, readForm(newMember(params, kind), ctx.state.body)),
  )
}

/** How the person was named when he was given the seat. */
const askedBefore = ({capacity, officialId, positionId, office}: CommitteeMemberTable): MemberFormQuery => ({
  capacity,
  way: officialId !== null ? 'official' : positionId !== null || office === 'governor' ? 'post' : 'person',
})

async function showChange(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {committee, seat} = await seatToKeep(ctx, deps)
  const reader = readerOf(ctx, deps)
  const params = askedBefore(seat)
  const account = params.way === 'person' ? await accountNameOf(deps.db, seat.accountId) : null
  const form = {committee, kind: kindOn(committee.kind, reader.today), asked: params, seat, account}
  show(ctx, deps, 'form', memberChangeForm(form, formState, reader), formState.status)
}

async function submitChange(ctx: Ctx, deps: Deps): Promise<Done> {
  const {committee, seat} = await seatToKeep(ctx, deps)
  const params = askedBefore(seat)
  const schema = memberChange(params, kindOn(committee.kind, deps.clock.today()))
  return change(ctx, deps, 'memberChanged', (tx, id) =>
    changeMember(tx, id, seat.id, {asked: params, given: readForm(schema, ctx.state.body)}),
  )
}
