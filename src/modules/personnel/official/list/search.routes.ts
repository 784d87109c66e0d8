// Receives the staff list's search by POST, so that a national ID is never part of an address.
import {z} from 'zod'
import type {Deps} from '#core'
import {arabicDigits} from '#thai'
import {field, formGroup, type Routes, withQuery} from '#web'
import {officialPath, officialsPath} from '../official.ts'
import {loadOfficialListPage} from './list.read.ts'

/** Also true for an ID with a wrong or missing digit, which reveals nearly as much. */
const resemblesNationalId = (text: string): boolean =>
  !/\p{L}|\//u.test(text) && arabicDigits(text).replace(/\D/g, '').length >= 12

/** Keeps the address of the redirect within what servers accept. */
const maxParameters = 40
const maxParameterLength = 200

export function officialSearchRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'personnel.official', load: () => null})
  form('search', {
    postTo: `${officialsPath}/search`,
    fields: {q: field.hidden(z.string().catch(''))},
    async handle(_, {q}, {ctx: {state}}) {
      if (!resemblesNationalId(q)) {
        const parameters = Object.entries(state.body)
          .slice(0, maxParameters)
          .map(([name, value]): [string, string] => [
            name,
            typeof value === 'string' ? value.slice(0, maxParameterLength).toWellFormed() : '',
          ])
        return {location: withQuery(officialsPath, parameters), flash: null}
      }
      const [found] = (await loadOfficialListPage(deps, state.caller.ability, {q})).rows
      return found
        ? {location: officialPath(found.id), flash: null}
        : {location: officialsPath, flash: 'personnel.official.list.noneFound'}
    },
    redirect: ({location}) => location,
    flash: ({flash}) => flash,
  })
}
