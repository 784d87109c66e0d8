import {type Deps, recordSeen} from '#core'
import {notFound} from '#lib'
import {filledIn, showDocument, showIssued} from '#services/documents'
import {type Ctx, formRoute, queryOf, type Routes, show, translatorFor} from '#web'
import {blank, paperView} from '../counter/paper.ts'
import {named, stepPage} from '../counter/step.ts'
import {petitionerOf} from '../matter/matter.store.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {identityOf} from '../matter/petitioner.ts'
import {caseOf, disputeSteps, takeDisputeStep} from './consumer.actions.ts'
import {disputePapers, noticesPaper} from './consumer.papers.ts'
import {disputes, meetingsOf, numberedDispute} from './consumer.store.ts'
import {disputePath, paperPath} from './consumer.ts'

export function consumerRoutes(router: Routes, deps: Deps): void {
  router.get(paperPath(':id', ':paper'), (ctx) => showPaper(ctx, deps))
  formRoute(router, {
    path: `${disputePath(':id')}/:step`,
    async show(ctx, formState) {
      const matter = await openMatter(ctx, deps, 'edit')
      const name = String(ctx.params.step)
      const t = translatorFor(ctx)
      const it = await caseOf(deps, deps.db, matter)
      const place = {
        words: 'consumer',
        name,
        above: matterCrumbs(matter, t),
        action: `${disputePath(matter.id)}/${name}`,
        back: matterPath(matter.id),
        version: it.dispute?.version ?? 0,
      }
      show(ctx, deps, 'form', stepPage(named(disputeSteps, name), it, place, formState, t), formState.status)
    },
    submit(ctx) {
      const name = String(ctx.params.step)
      return changeMatter(ctx, deps, `consumer.step.${name}.said`, (tx, id) =>
        takeDisputeStep(tx, deps, id, name, ctx.state.body),
      )
    },
  })
}

/** Papers are for the centre alone. One that names the buyer is on record. */
async function showPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, petitionerKind} = await openMatter(ctx, deps, 'edit')
  const {db, keys} = deps
  const paper = String(ctx.params.paper)
  const dispute = await numberedDispute(db, id)
  if (!dispute) throw notFound()
  const form = paper === 'notices' ? null : named(disputePapers, paper)
  const ofMeeting = paper === 'invitation' || paper === 'record'
  const meetings = ofMeeting ? await meetingsOf(db, [id]) : []
  const subjectId = ofMeeting ? meetings.find(({round}) => String(round) === queryOf(ctx).round)?.id : id
  if (!subjectId) throw notFound()
  const mayName = dispute.mayName === 1 && petitionerKind !== 'secret' && !ctx.state.caller.actor.token
  const name = mayName ? identityOf(keys, await petitionerOf(db, id))?.name : null
  const fill = {buyer: name ?? blank}
  if (form) await showIssued(ctx, deps, form, subjectId, {fill})
  else await showDocument(ctx, deps, paperView, filledIn((await noticesPaper(deps, dispute)).model, fill))
  if (name) await recordSeen(deps, ctx.state.caller, async (tx) => disputes.tell(tx, dispute, 'printed'))
}
