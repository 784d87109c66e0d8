// The frame around every page: navigation, the reader's name, and a message after a change.

import {canSome, type Deps, hasOfficeRole, translator} from '#core'
import {hasClockJumped} from '#lib'
import {textLimitsOf} from '../http/body-limits.ts'
import type {Ctx} from '../http/context.ts'
import {consumeFormSavedCookie, takeFlash} from './flash.ts'
import {buildNavigation, listNavEntries} from './navigation.ts'
import {buildDemoTourBar} from './tour.ts'

export function layoutModel(ctx: Ctx, deps: Deps) {
  const {lang, account, caller, navCounts, emptyInboxes, nextStep} = ctx.state
  const t = translator(lang)
  const other = lang === 'th' ? 'en' : 'th'
  const roleKeys = [...new Set(caller.actor.grants.map((grant) => `role.${grant.role}`))]
  // The navigation entry for the user's own personnel file has 'own' in place of the official's ID.
  const navPath = account?.officialId ? ctx.path.replace(account.officialId, 'own') : ctx.path
  return {
    lang,
    otherLang: {label: t(`layout.language.${other}`), href: withLang(ctx, other)},
    product: t('layout.product'),
    banner: deps.config.demo ? t('layout.demoBanner', {today: deps.clock.today()}) : null,
    clockLeap: hasClockJumped()
      ? {
          text: t('layout.clockLeap', {now: deps.clock.now()}),
          href: canSome(caller.ability, 'confirm', 'Health') ? '/health/clock' : null,
        }
      : null,
    nav: account
      ? buildNavigation(listNavEntries(deps, caller), navPath, navCounts, caller.actor, lang, emptyInboxes)
      : [],
    tour: deps.config.demo ? buildDemoTourBar(ctx, deps) : null,
    user: account
      ? {
          name: account.name,
          roles: roleKeys.map((key) => t(key)).join(', '),
          hasOfficeRole: hasOfficeRole(caller.actor),
          hasMail: deps.config.mail !== null || deps.config.demo,
        }
      : null,
    path: ctx.path,
    help: `/help?page=${navPath.replace(/\b[0-9A-Z]{26}\b/g, ':id')}`,
    saved: consumeFormSavedCookie(ctx),
    formPage: ctx.method === 'POST' && ctx.status >= 400 && ctx.status < 500 ? currentPageUrl(ctx) : null,
    maxTextMegabytes: textLimitsOf(ctx.state).bytes / 2 ** 20,
    ...takeFlash(ctx),
    nextStep: nextStep ? {label: t(nextStep.label.key, nextStep.label.values), href: nextStep.href} : null,
  }
}

/**
 * Returns the location of the page that the user is on. For a POST this is the Referer, because the POST path may have
 * no page.
 */
function currentPageLocation(ctx: Ctx): {path: string; querystring: string} {
  const from = ctx.method === 'POST' ? URL.parse(ctx.get('Referer')) : null
  return from ? {path: from.pathname, querystring: from.search.slice(1)} : ctx
}

/** Returns the URL of the page that the user is on: the form's page for a POST, and otherwise the requested URL. */
export function currentPageUrl(ctx: Ctx): string {
  const {path, querystring} = currentPageLocation(ctx)
  return querystring === '' ? path : `${path}?${querystring}`
}

function withLang(ctx: Ctx, lang: string): string {
  const {path, querystring} = currentPageLocation(ctx)
  if (querystring === '') return `${path}?lang=${lang}`
  if (!querystring.includes('lang=')) return `${path}?${querystring}&lang=${lang}`
  const query = new URLSearchParams(querystring)
  query.set('lang', lang)
  return `${path}?${query}`
}
