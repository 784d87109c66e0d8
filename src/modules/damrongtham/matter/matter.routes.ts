import {type Action, can, type Deps} from '#core'
import {showDestroyed} from '#services/disposal'
import {filesFor, filesForMany} from '#services/files'
import {historyModel, timelineFor} from '#services/history'
import {type Ctx, panelsOf, type Routes, show, translatorFor} from '#web'
import {concernSection} from '../concern/concern.routes.ts'
import {consumerSection} from '../consumer/consumer.page.ts'
import {petitionerSection, relatedSection} from '../desk/desk.sections.ts'
import {visitSection} from '../field/visit.routes.ts'
import {showHandedOver} from '../handover/handover.routes.ts'
import {additionsOfJoined} from '../joining/joining.store.ts'
import {linkSection} from '../link/link.page.ts'
import {outingSection} from '../mobile/outing.page.ts'
import {outsideSection} from '../outside/outside.page.ts'
import {sortingSection} from '../sorting/sorting.ts'
import {tellingSection} from '../telling/telling.page.ts'
import {matterPage} from './matter.page.ts'
import {notesOf} from './matter.store.ts'
import {matterNumber, matterPath, matterSubject, mattersPath, noteSubject} from './matter.ts'
import {openMatter} from './opened.ts'
import type {Section} from './section.ts'

/** The sections that a matter's page shows in addition to its text and notes, in display order. */
const sections: Section[] = [
  petitionerSection,
  relatedSection,
  concernSection,
  sortingSection,
  tellingSection,
  linkSection,
  consumerSection,
  visitSection,
  outingSection,
  outsideSection,
]

export function matterRoutes(router: Routes, deps: Deps): void {
  router.get(matterPath(':id'), async (ctx) => (await showHandedOver(ctx, deps)) || showMatter(ctx, deps))
}

async function showMatter(ctx: Ctx, deps: Deps): Promise<void> {
  const matter = await openMatter(ctx, deps)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {id} = matter
  if (matter.destroyedOn) {
    const title = t('matter.title', {number: matterNumber(matter)})
    const above = [{label: t('matter.many'), href: mattersPath}]
    return showDestroyed(ctx, deps, {subject: matterSubject, id, title, above, destroyedOn: matter.destroyedOn})
  }
  const allows = (action: Action<'Matter'>) => can(caller.ability, action, matterSubject, matter)
  const reading = {deps, caller, matter, may: {keep: allows('edit'), settle: allows('settle')}, lang, t}
  const notes = [...(await notesOf(deps.db, id)), ...(await additionsOfJoined(deps.db, caller.ability, id))]
  const noteIds = notes.map((note) => note.id)
  const [added, files, noteFiles, panels, history] = await Promise.all([
    Promise.all(sections.map((section) => section(reading))),
    filesFor(deps, matterSubject, id, t),
    filesForMany(deps, noteSubject, noteIds, t),
    panelsOf(deps, caller, {subject: matterSubject, id}, lang),
    timelineFor(deps, caller, matterSubject, id, lang, 5),
  ])
  const page = matterPage(reading, {added, notes, files, noteFiles})
  show(ctx, deps, 'damrongtham/matter/show', {...page, panels, ...historyModel(history)})
}
