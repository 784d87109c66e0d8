import type {Deps} from '#core'
import {newId} from '#lib'
import {cleanText} from '#thai'
import {type Ctx, type FormState, formModel, pageHead, translatorFor} from '#web'
import {accountCrumbs} from './account.page.ts'
import type {Account} from './account.store.ts'
import {refusedNotice} from './form-page.ts'
import {findPeople, personById} from './person.store.ts'

/** `GET /accounts/:id/person?q=`: officials found by name, to tie the account to one of them. */
export async function personPage(ctx: Ctx, deps: Deps, account: Account, formState: FormState) {
  const t = translatorFor(ctx)
  const q = typeof ctx.query.q === 'string' ? cleanText(ctx.query.q).slice(0, 100) : ''
  const tied = account.officialId === null ? null : await personById(deps.db, account.officialId)
  const found = q ? await findPeople(deps.db, q.split(' ').filter(Boolean).slice(0, 4)) : []
  const action = `/accounts/${account.id}/person`
  const button = (officialId: string) => ({
    action,
    officialId,
    form: formModel({fields: [], submission: newId()}, {}, [], t),
  })
  return {
    ...pageHead(t('identity.account.tie'), ...accountCrumbs(account, t)),
    lead: t('identity.account.tieLead', {name: account.name}),
    tied: tied ? {...tied, untie: button('')} : null,
    search: {
      action,
      q,
      label: t('identity.account.personSearch'),
      placeholder: t('identity.account.personHint'),
      keep: [],
    },
    asked: q !== '',
    people: found.map((person) => ({...person, tie: person.accountName === null ? button(person.id) : null})),
    empty: {why: t('identity.account.personNone', {q}), todo: t('identity.account.personNoneTodo'), action: null},
    refused: refusedNotice({refused: formState.problems[0]?.message ?? formState.refused}, t),
  }
}
