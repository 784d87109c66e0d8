import {readFile} from 'node:fs/promises'
import {join} from 'node:path'
import type {Deps} from '#core'
import {notFound, orNotFound} from '#lib'
import {type Ctx, type PageRouteRegistrar, pageHead, parseQueryParams, show, translatorFor, trustedHtml} from '#web'
import {findHelpTasksForPath, isHelpForActor, listHelpGuides} from './find-tasks.ts'
import {
  docsFolder,
  loadManualPage,
  type ManualPage,
  type ManualSection,
  manualFiles,
  manualFileUrl,
  manualSectionPath,
} from './manual.ts'
import {renderManualHtml} from './markdown.ts'

export const helpRoutes: PageRouteRegistrar = (router, deps) => {
  router.get('/help', (ctx) => showHelp(ctx, deps))
  router.get('/help/:name', (ctx) => showManualPage(ctx, deps, `help/${ctx.params.name}`))
  router.get('/help/reference/:name', (ctx) => showManualPage(ctx, deps, ctx.params.name ?? ''))
  router.get('/help/images/:lang/:name', async (ctx) => {
    const file = `${ctx.params.lang === 'th' ? 'th/' : ''}help/images/${ctx.params.name}`
    if (!manualFiles().has(file)) throw notFound()
    ctx.type = 'webp'
    ctx.set('Cache-Control', 'private, max-age=86400')
    ctx.body = await readFile(join(docsFolder, file))
  })
}

const sectionModel = (page: ManualPage, {id, title, markdown}: ManualSection) => ({
  id,
  title,
  html: trustedHtml(renderManualHtml(page, markdown)),
})

const linkTo = ({title, file}: ManualPage) => ({label: title, href: manualFileUrl(file)})

function heading(ctx: Ctx, title: string) {
  const crumbs = [
    {label: translatorFor(ctx)('help.title'), href: '/help'},
    {label: title, href: null},
  ]
  return {title, crumbs}
}

/** Shows the help tasks for the page named by `?page=`, or the list of all guides if no task matches. */
function showHelp(ctx: Ctx, deps: Deps): void {
  const {caller, lang} = ctx.state
  const tasks = findHelpTasksForPath(parseQueryParams(ctx).page ?? '', caller.actor, lang)
  if (tasks.length === 0) show(ctx, deps, 'help/index', contentsModel(ctx))
  else
    show(ctx, deps, 'help/page', {
      ...heading(ctx, translatorFor(ctx)('layout.help')),
      lang,
      isInOtherLanguage: false,
      lead: null,
      sections: tasks.map(({guide, task}) => sectionModel(guide, task)),
      guides: [...new Set(tasks.map(({guide}) => guide))].map(linkTo),
    })
}

function contentsModel(ctx: Ctx) {
  const {caller, lang} = ctx.state
  const guides = listHelpGuides(lang).map((guide) => ({
    ...linkTo(guide),
    isOwn: isHelpForActor(caller.actor, guide),
    tasks: guide.sections.map((task) => ({label: task.title, href: manualSectionPath(guide, task)})),
  }))
  return {
    ...pageHead(translatorFor(ctx)('help.title')),
    own: guides.filter(({isOwn}) => isOwn),
    others: guides.filter(({isOwn}) => !isOwn),
  }
}

function showManualPage(ctx: Ctx, deps: Deps, name: string): void {
  const page = orNotFound(loadManualPage(name, ctx.state.lang))
  show(ctx, deps, 'help/page', {
    ...heading(ctx, page.title),
    lang: page.lang,
    isInOtherLanguage: page.lang !== ctx.state.lang,
    lead: page.lead ? trustedHtml(renderManualHtml(page, page.lead)) : null,
    sections: page.sections.map((section) => sectionModel(page, section)),
    guides: [],
  })
}
