import type {Deps} from '#core'
import {shownBlocks} from '#services/approvals'
import {showDocument} from '#services/documents'
import {signerNotes} from '#services/from-paper'
import {type Ctx, type Routes, readerOf, show, translatorFor} from '#web'
import {engagementsPath} from '../engagement/engagement.ts'
import {proceduresInFile} from '../engagement/engagement-file.store.ts'
import {planSheet, programmeSheet} from '../engagement/engagement-plan.paper.ts'
import {periodLeft} from './period.store.ts'
import {earlierProgramme} from './procedure.store.ts'
import {programmePage} from './programme.page.ts'
import {programmeFormRoutes} from './programme-form.routes.ts'
import {fileOf} from './programme-reading.ts'
import {requestedProgrammeReview} from './review-people.ts'

const one = `${engagementsPath}/:id`
const base = `${one}/programme`
/**
 * The work programme of an engagement: its procedures, taken from the library or an earlier programme, its signatures
 * and its prints.
 */
export function programmeRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showProgramme(ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx, deps, programmeSheet))
  router.get(`${one}/plan/print`, (ctx) => showPrint(ctx, deps, planSheet))
  programmeFormRoutes(router, deps)
}

async function showProgramme(ctx: Ctx, deps: Deps): Promise<void> {
  const {db, clock} = deps
  const read = await fileOf(ctx, deps)
  const earlier = await earlierProgramme(db, read.engagement)
  const page = programmePage(
    {
      ...read,
      asked: await requestedProgrammeReview(db, read.file, clock.today()),
      earlier: earlier
        ? {
            ...earlier,
            procedures: await proceduresInFile(db, earlier.id),
            period: await periodLeft(db, read.engagement, clock.today()),
          }
        : null,
    },
    readerOf(ctx, deps),
  )
  const noteOf = await signerNotes(db, page.signatures.length > 0 ? [read.engagement.id] : [], translatorFor(ctx))
  const signatures = page.signatures.map((each) => ({...each, signerNote: noteOf(each.name, each.signedOn)}))
  show(ctx, deps, 'audit/programme/show', {...page, signatures})
}

async function showPrint(ctx: Ctx, deps: Deps, draw: typeof planSheet): Promise<void> {
  const read = await fileOf(ctx, deps)
  const sheet = await draw(deps, read)
  await showDocument(ctx, deps, 'audit/programme/print', {...sheet, blocks: shownBlocks(sheet.blocks)})
}
