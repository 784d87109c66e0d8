import {canSome, type Deps} from '#core'
import {codeOf, notFound} from '#lib'
import {showDestroyed} from '#services/disposal'
import {showIssued} from '#services/documents'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {formatInstant} from '#thai'
import {type Ctx, listPage, loadById, panelsOf, type Routes, show, translatorFor} from '#web'
import {privacyCrumb} from '../privacy.ts'
import {breachBadge, breachCrumbs, breachPage} from './breach.page.ts'
import {noticePaper, tellingPaper} from './breach.papers.ts'
import {breaches} from './breach.store.ts'
import {breachesPath, breachPath, breachSubject} from './breach.ts'
import {breachFormRoutes} from './breach-form.routes.ts'

const one = breachPath(':id')

export function breachRoutes(router: Routes, deps: Deps): void {
  router.get(breachesPath, (ctx) => showList(ctx, deps))
  breachFormRoutes(router, deps)
  router.get(one, (ctx) => showBreach(ctx, deps))
  for (const [name, paper] of Object.entries({notice: noticePaper, telling: tellingPaper}))
    router.get(`${one}/papers/${name}`, async (ctx) => {
      const {id, destroyedOn} = await loadById(deps, breaches, 'know')(ctx)
      if (destroyedOn) throw notFound()
      await showIssued(ctx, deps, paper, id)
    })
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  if (!canSome(caller.ability, 'know', breachSubject)) throw notFound()
  const rows = await breaches.all(deps.db, caller.ability).orderBy('knownAt', 'desc').execute()
  const items = rows.map((row) => ({
    href: breachPath(row.id),
    name: row.title,
    known: formatInstant(row.knownAt, lang),
    risk: t(`dataBreach.risk.${row.risk}`),
    badge: breachBadge(row, deps, t),
  }))
  const place = {
    title: t('dataBreach.many'),
    crumbs: [privacyCrumb(t), {label: t('dataBreach.many'), href: null}],
    lead: t('dataBreach.lead'),
    add: canSome(caller.ability, 'edit', breachSubject) ? `${breachesPath}/new` : null,
    addLabel: t('dataBreach.step.new.title'),
    empty: {why: t('dataBreach.none'), todo: null, action: null},
  }
  const page = listPage(
    place,
    'dataBreach.field.title',
    items,
    [
      {label: 'dataBreach.field.knownAt', of: (it) => it.known, as: 'nowrap'},
      {label: 'dataBreach.field.risk', of: (it) => it.risk},
      {label: 'privacy.state', of: (it) => it.badge},
    ],
    t,
  )
  show(ctx, deps, 'list', page)
}

async function showBreach(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadById(deps, breaches, 'know')(ctx)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = row
  if (destroyedOn) {
    const t = translatorFor(ctx)
    const title = `${t('dataBreach.one')} ${codeOf(id)}`
    return showDestroyed(ctx, deps, {subject: breachSubject, id, title, above: breachCrumbs(t), destroyedOn})
  }
  const [page, files, panels, history] = await Promise.all([
    breachPage(deps, row, caller.ability, lang),
    filesFor(deps, breachSubject, row.id, translatorFor(ctx)),
    panelsOf(deps, caller, {subject: breachSubject, id: row.id}, lang),
    timelineFor(deps, caller, breachSubject, row.id, lang),
  ])
  show(ctx, deps, 'privacy/record', {...page, files, panels, history: history.events})
}
