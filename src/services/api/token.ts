// An API token lets other software use a subset of its account's permissions.
import {entity} from '#core'
import {type Json, readJson} from '#lib'
import {addDays, type Day} from '#thai'

declare module '#core' {
  interface Permissions {
    Token: 'read' | 'make' | 'know' | 'revoke' | 'oversee'
  }
}

export const tokenAccessLevels = ['read', 'write'] as const

export type TokenTable = {
  id: string
  tokenHash: string
  accountId: string
  name: string
  /** The areas that the token may access, as a JSON array. */
  areas: Json<string[]>
  access: (typeof tokenAccessLevels)[number]
  lastDay: Day
  lastUsedAt: string | null
  /**
   * When the owner created or acknowledged the token. Null for a token from the command line that is not yet
   * acknowledged.
   */
  knownAt: string | null
  endedAt: string | null
  recordedAt: string
  recordedByName: string
}

declare module '#core' {
  interface Database {
    apiToken: TokenTable
  }
}

export const tokensPath = '/account/tokens'
export const allTokensPath = '/api/tokens'

/** The prefix lets people and secret scanners recognise a token. */
export const tokenPrefix = 'mukda_'

export const maxTokenNameLength = 60
export const maxTokensPerAccount = 20
export const defaultTokenExpiryDate = (today: Day): Day => addDays(today, 90)

export const parseTokenAreas = ({areas}: Pick<TokenTable, 'areas'>): string[] => readJson(areas)

export function tokenState({endedAt, lastDay}: Pick<TokenTable, 'endedAt' | 'lastDay'>, today: Day) {
  if (endedAt !== null) return 'ended'
  return lastDay < today ? 'expired' : 'live'
}

export const apiTokens = entity('apiToken', {
  subject: 'Token',
  event: 'api.token',
  name: 'name',
  own: ['recordedAt', 'recordedByName'],
  lists: ['areas'],
  unlogged: ['tokenHash', 'knownAt', 'endedAt'],
  page: {
    label: 'token.one',
    messages: 'token',
    table: 'api_token',
    abilities({actor, allow, forbid, has}) {
      if (actor.kind !== 'account') return
      allow(['read', 'make', 'know', 'revoke'], 'Token', {accountId: actor.accountId})
      if (has('administrator')) allow(['read', 'revoke', 'oversee'], 'Token')
      if (!actor.token) return
      // API tokens must never grant roles or sign approval requests. Blocking the usual URLs is not enough, because
      // other modules offer these actions on their own pages too. The permissions themselves are therefore denied.
      forbid(['grant', 'revoke', 'confirm'], 'RoleGrant')
      forbid(['decide', 'record'], 'DecisionStep')
    },
  },
})
