import {type Deps, recordSeen} from '#core'
import {notFound, orNotFound} from '#lib'
import {filledIn, showDocument, showIssued} from '#services/documents'
import {type Ctx, queryOf, type Routes} from '#web'
import {blank, documentView} from '../counter/paper.ts'
import {named, stepForm} from '../counter/step.ts'
import {matterForms} from '../desk/matter-form.ts'
import {petitionerOf} from '../matter/matter.store.ts'
import {openMatter} from '../matter/opened.ts'
import {identityOf} from '../matter/petitioner.ts'
import {caseOf, disputeSteps, takeDisputeStep} from './consumer.actions.ts'
import {disputeTemplates, noticesDocument} from './consumer.papers.ts'
import {disputes, meetingsOf, numberedDispute} from './consumer.store.ts'
import {type Case, disputePath, documentPath} from './consumer.ts'
import {correctionRoutes} from './correction.routes.ts'

export function consumerRoutes(router: Routes, deps: Deps): void {
  router.get(documentPath(':id', ':paper'), (ctx) => showPrint(ctx, deps))
  correctionRoutes(router, deps)
  matterForms(
    router,
    deps,
    'consumer',
  )('step', {
    path: `${disputePath(':id')}/:step`,
    async load(ctx: Ctx) {
      const matter = await openMatter(ctx, deps, 'edit')
      const name = String(ctx.params.step)
      return {...matter, name, step: named(disputeSteps, name), it: await caseOf(deps, deps.db, matter)}
    },
    ...stepForm<Case>(deps, 'consumer', takeDisputeStep),
    version: ({it}) => it.dispute?.version ?? 0,
  })
}

/** Papers are for the centre alone. One that names the buyer is on record. */
async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, petitionerKind} = await openMatter(ctx, deps, 'edit')
  const {db, keys} = deps
  const documentName = String(ctx.params.paper)
  const dispute = orNotFound(await numberedDispute(db, id))
  const form = documentName === 'notices' ? null : named(disputeTemplates, documentName)
  const ofMeeting = documentName === 'invitation' || documentName === 'record'
  const meetings = ofMeeting ? await meetingsOf(db, [id]) : []
  const subjectId = ofMeeting ? meetings.find(({round}) => String(round) === queryOf(ctx).round)?.id : id
  if (!subjectId) throw notFound()
  const mayName = dispute.mayName === 1 && petitionerKind !== 'secret' && !ctx.state.caller.actor.token
  const name = mayName ? identityOf(keys, await petitionerOf(db, id))?.name : null
  const fill = {buyer: name ?? blank}
  if (form) await showIssued(ctx, deps, form, subjectId, {fill})
  else await showDocument(ctx, deps, documentView, filledIn((await noticesDocument(deps, dispute)).model, fill))
  if (name) await recordSeen(deps, ctx.state.caller, async (tx) => disputes.tell(tx, dispute, 'printed'))
}
