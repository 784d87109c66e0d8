import {can, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {type Ctx, field, formGroup, type Routes, readerOf, show} from '#web'
import {itemFields} from '../agenda/agenda-item.fields.ts'
import {memberChoice, memberField, notAhead, paperDayField, requireActing} from '../committee/acting-member.ts'
import {committeeOf} from '../committee/committee.routes.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import {acknowledgeOutcome, proposeItem, proposersTo, withdrawProposal} from './proposal.actions.ts'
import {proposalsPage} from './proposal.page.ts'
import {proposalsPath} from './proposal.ts'

const all = proposalsPath(':id')

const fields = {
  memberId: memberField,
  proposedOn: paperDayField,
  title: field.text(240),
  background: field.textarea(8000, {optional: true}),
  proposal: field.textarea(8000, {optional: true}),
  parties: field.parsedBy(field.textarea(2000, {optional: true, help: true, rows: 3}), itemFields.parties.schema),
  secret: field.checkbox({optional: true}),
}

/** The committee of the address, for its members and its secretary. */
async function ownCommittee(ctx: Ctx, deps: Deps) {
  const committee = await committeeOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'propose', 'Committee', committee)) throw notFound()
  return {committee}
}

export function proposalRoutes(router: Routes, deps: Deps): void {
  router.get(all, async (ctx) => {
    const {committee} = await ownCommittee(ctx, deps)
    show(ctx, deps, 'committee/offer/proposals', await proposalsPage(deps.db, committee, readerOf(ctx, deps)))
  })
  const form = formGroup(router, deps, {
    messages: 'memberProposal',
    load: (ctx) => ownCommittee(ctx, deps),
    above: ({committee}, t) => [
      ...committeeCrumbs(committee, t),
      {label: t('memberProposal.many'), href: proposalsPath(committee.id)},
    ],
  })
  form('propose', {
    path: `${all}/new`,
    postTo: all,
    async load(ctx) {
      const {committee} = await ownCommittee(ctx, deps)
      const acting = await proposersTo({db: deps.db, today: deps.clock.today()}, ctx.state.caller, committee)
      return {committee, acting: requireActing(acting)}
    },
    requireOpen({committee}) {
      if (committee.closedOn !== null) throw conflict('committee.problem.isClosed')
    },
    fields,
    adapt: ({acting}) => ({memberId: memberChoice(acting), proposedOn: acting.isSecretary ? paperDayField : null}),
    suggest: () => ({proposedOn: deps.clock.today()}),
    check: ({proposedOn}) => notAhead('proposedOn', proposedOn, deps.clock.today()),
    page: ({acting}, t) => (acting.isSecretary ? {title: t('memberProposal.enter')} : {}),
    run: (tx, {committee}, input) => proposeItem(tx, committee.id, input),
    created: true,
  })
  form('withdrawal', {
    postTo: `${all}/:offer/withdrawal`,
    run: (tx, {committee}, _, {param}) => withdrawProposal(tx, committee.id, param('offer')),
    flash: 'offer.said.withdrawn',
  })
  form('acknowledgement', {
    postTo: `${all}/:offer/acknowledgement`,
    run: (tx, {committee}, _, {param}) => acknowledgeOutcome(tx, committee.id, param('offer')),
    flash: null,
  })
}
