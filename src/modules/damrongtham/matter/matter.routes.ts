import {type Action, can, type Deps} from '#core'
import {showDestroyedRecord} from '#services/disposal'
import {listFileViews, listFileViewsByRecord} from '#services/files'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {type Ctx, loadRecordPanels, type Routes, show, translatorFor} from '#web'
import {matterAccessBarsSection} from '../concern/concern.routes.ts'
import {consumerSection} from '../consumer/consumer.page.ts'
import {petitionerSection, relatedMattersSection} from '../desk/desk.sections.ts'
import {visitSection} from '../field/visit.routes.ts'
import {showHandedOverMatter} from '../handover/handover.routes.ts'
import {listJoinedMatterPetitionerNotes} from '../joining/joining.store.ts'
import {referralSection} from '../link/link.page.ts'
import {mobileServiceOutingSection} from '../mobile/outing.page.ts'
import {petitionerNotificationSection} from '../notification/notification.page.ts'
import {externalNumbersSection} from '../outside/outside.page.ts'
import {triageSection} from '../triage/triage.ts'
import {requireMatter} from './load.ts'
import {matterPage} from './matter.page.ts'
import {listMatterNotes} from './matter.store.ts'
import {matterNoteSubject, matterNumber, matterPath, matterSubject, mattersPath} from './matter.ts'
import type {MatterSection} from './section.ts'

/** The sections that a matter's page shows in addition to its text and notes, in display order. */
const sections: MatterSection[] = [
  petitionerSection,
  relatedMattersSection,
  matterAccessBarsSection,
  triageSection,
  petitionerNotificationSection,
  referralSection,
  consumerSection,
  visitSection,
  mobileServiceOutingSection,
  externalNumbersSection,
]

export function matterRoutes(router: Routes, deps: Deps): void {
  router.get(matterPath(':id'), async (ctx) => (await showHandedOverMatter(ctx, deps)) || showMatter(ctx, deps))
}

async function showMatter(ctx: Ctx, deps: Deps): Promise<void> {
  const matter = await requireMatter(ctx, deps)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {id} = matter
  if (matter.destroyedOn) {
    const title = t('matter.title', {number: matterNumber(matter)})
    const above = [{label: t('matter.many'), href: mattersPath}]
    return showDestroyedRecord(ctx, deps, {subject: matterSubject, id, title, above, destroyedOn: matter.destroyedOn})
  }
  const allows = (action: Action<'Matter'>) => can(caller.ability, action, matterSubject, matter)
  const reading = {deps, caller, matter, may: {keep: allows('edit'), settle: allows('settle')}, lang, t}
  const notes = [
    ...(await listMatterNotes(deps.db, id)),
    ...(await listJoinedMatterPetitionerNotes(deps.db, caller.ability, id)),
  ]
  const noteIds = notes.map((note) => note.id)
  const [added, files, noteFiles, panels, history] = await Promise.all([
    Promise.all(sections.map((section) => section(reading))),
    listFileViews(deps, matterSubject, id, t),
    listFileViewsByRecord(deps, matterNoteSubject, noteIds, t),
    loadRecordPanels(deps, caller, {subject: matterSubject, id}, lang),
    loadTimeline(deps, caller, matterSubject, id, lang, 5),
  ])
  const page = matterPage(reading, {added, notes, files, noteFiles})
  show(ctx, deps, 'damrongtham/matter/show', {...page, panels, ...toHistoryViewModel(history)})
}
