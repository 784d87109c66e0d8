import {canSome, type Module} from '#core'
import type {Message} from '#lib'
import {card} from '#services/briefing'
import {requestsToSign} from './inbox.briefing.ts'

const mostNamed = 3

export const overview: NonNullable<Module['overview']> = async (deps, {ability, t}, caller) => {
  if (!canSome(ability, 'decide', 'DecisionStep')) return []
  const say = ({key, values}: Message) => t(key, values)
  return (await requestsToSign(deps, caller)).map(({count, href, lines}) =>
    card({
      id: 'sign',
      title: t('overview.sign.title', {count}),
      href,
      rows: lines.slice(0, mostNamed).map((row) => ({label: say(row.text), note: say(row.note), href: row.href})),
      note: count === 0 ? {label: t('overview.sign.none'), href: null} : null,
      isWide: true,
    }),
  )
}
