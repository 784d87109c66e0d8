// The lists of API tokens: the reader's own, and the administrator's list of all.
import {can, type Deps, formatTrailActor, type Translate} from '#core'
import {accountNames, requireSignedInAccount} from '#services/accounts'
import {defineList, instantValues, type ListRequest, type OpenedList, translatedCodes} from '#services/lists'
import {type Ctx, confirmButton} from '#web'
import {curlExample, powerQueryExample} from './examples.ts'
import {openApiPath} from './find-operation.ts'
import {listVisibleTokens} from './token.store.ts'
import {allTokensPath, parseTokenAreas, type TokenTable, tokenState, tokensPath} from './token.ts'

export function buildApiExamples(ctx: Ctx, {config}: Deps) {
  const site = config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`
  return {curl: curlExample(site), powerQuery: powerQueryExample(site), description: openApiPath}
}

function buildSource({today, lang, t}: ListRequest, rows: TokenTable[], owners?: ReadonlyMap<string, string>) {
  const isLive = (row: TokenTable) => tokenState(row, today) === 'live'
  return {
    columns: [
      {
        name: 'name',
        label: t('token.field.name'),
        value: (row) => row.name,
        remarks: ({id}) => [`#${id.slice(-6)}`],
        sortOnly: true,
      },
      ...(owners
        ? [
            {
              name: 'owner',
              label: t('token.field.accountId'),
              value: (row: TokenTable) => owners.get(row.accountId) ?? null,
            },
          ]
        : []),
      {
        name: 'areas',
        label: t('token.field.areas'),
        value: (row) =>
          parseTokenAreas(row)
            .map((area) => t(`token.areas.${area}`))
            .join(', '),
        sortOnly: true,
      },
      {name: 'access', label: t('token.field.access'), value: (row) => t(`token.access.${row.access}`), under: 'areas'},
      {name: 'lastDay', label: t('token.field.lastDay'), kind: 'day', value: (row) => row.lastDay},
      {
        name: 'lastUsedAt',
        label: t('token.lastUse'),
        ...instantValues((row: TokenTable) => row.lastUsedAt, lang),
        unrecordedLabel: t('token.unused'),
      },
      {
        name: 'state',
        label: t('token.stateLabel'),
        value: (row) => tokenState(row, today),
        ...translatedCodes(['live', 'expired', 'ended'], 'token.state', t),
        tone: (row) => (isLive(row) ? 'good' : 'neutral'),
      },
    ],
    readAll: () => rows,
    rowActions: (row) => [
      isLive(row) &&
        confirmButton(
          {
            action: `${tokensPath}/${row.id}/revocation`,
            label: t('token.revoke'),
            what: t('token.revokeWhat', {name: row.name}),
            danger: true,
          },
          t,
        ),
    ],
  } satisfies OpenedList<TokenTable>
}

const buildAcknowledgementPrompt = ({id, name, recordedAt: at, recordedByName}: TokenTable, t: Translate) => ({
  text: t('token.unknown.text', {name, at, who: formatTrailActor(recordedByName, null, t)}),
  action: `${tokensPath}/${id}/acknowledgement`,
})

const ownTokenList = defineList<TokenTable, {accountId: string; examples: object}>({
  path: tokensPath,
  title: 'token.many',
  allows: () => true,
  load: async (ctx, deps) => ({accountId: requireSignedInAccount(ctx).id, examples: buildApiExamples(ctx, deps)}),
  isGrouped: false,
  exports: false,
  view: 'api/tokens',
  async open(request, {accountId, examples}) {
    const {deps, ability, today, t} = request
    const rows = await listVisibleTokens(deps.db, ability, accountId, today)
    const unknown = rows.filter(({knownAt}) => knownAt === null).map((row) => buildAcknowledgementPrompt(row, t))
    return {
      ...buildSource(request, rows),
      page: () => ({
        above: [{label: t('layout.account'), href: '/account'}],
        lead: t('token.lead'),
        add: {label: t('token.add'), href: `${tokensPath}/new`},
        empty: {why: t('token.none')},
        slots: {unknown, examples},
      }),
    }
  },
})

const allTokenList = defineList<TokenTable>({
  path: allTokensPath,
  title: 'token.all',
  allows: (ability) => can(ability, 'oversee', 'Token', {}),
  isGrouped: false,
  exports: false,
  async open(request) {
    const {deps, ability, today, t} = request
    const rows = await listVisibleTokens(deps.db, ability, null, today)
    const owners = await accountNames(
      deps.db,
      rows.map(({accountId}) => accountId),
    )
    return {
      ...buildSource(request, rows, owners),
      page: () => ({
        above: [{label: t('identity.account.many'), href: '/accounts'}],
        lead: t('token.leadAll'),
        empty: {why: t('token.none')},
      }),
    }
  },
})

export const lists = [ownTokenList, allTokenList]
