import {readFileSync} from 'node:fs'
import {buffer} from 'node:stream/consumers'
import {fileURLToPath} from 'node:url'
import {
  type Catalogue,
  type CompletedEvaluation,
  type FailedRuleEvaluation,
  listRules,
  loadCatalogue,
  runEvaluateRuleBatchCommand,
  runEvaluateRuleCommand,
  testRules,
  toDisplayedOutcome,
} from '#core/rules/engine'
import type {Message} from '#lib'
import {decodeText} from '#lib/sheets'
import {modules} from '../modules.ts'
import {
  type Command,
  type ExitCode,
  printError,
  printResult,
  readArgs,
  readDateOption,
  t,
  UsageError,
} from './command.ts'

/** The rules as shipped, for the subjects of every module. They need no database. */
const shippedCatalogue = (): Catalogue =>
  loadCatalogue(
    fileURLToPath(new URL('../../../rules/', import.meta.url)),
    modules.flatMap((module) => module.ruleSubjects ?? []).map((ruleSubject) => ruleSubject.subject),
  )

export const rulesCommand: Command = {
  usage: {
    'rules list': 'rulesList',
    'rules test': 'rulesTest',
    'rules eval ID --as-of DAY --facts FILE': 'rulesEval',
    'rules eval --facts FILE': 'rulesEvalMany',
  },
  async run(args) {
    const {positionals, values} = readArgs(args, {'as-of': {type: 'string'}, facts: {type: 'string'}})
    const [verb, id, ...rest] = positionals
    if (rest.length > 0) throw new UsageError('tooMany', {said: rest.join(' ')})
    if (verb === 'list') return list(values.json)
    if (verb === 'test') return test(values.json)
    if (verb === 'eval') return evaluate(id, values['as-of'], values.facts, values.json)
    throw verb ? new UsageError('noCommand', {name: `rules ${verb}`}) : new UsageError('incomplete', {command: 'rules'})
  },
}

function list(json: boolean | undefined): ExitCode {
  const found = listRules(shippedCatalogue())
  printResult(json, found, () =>
    found.map((rule) => `${rule.id}  ${rule.subject}  ${rule.severity}  ${rule.certainty}  ${rule.title.th}`),
  )
  return 0
}

async function test(json: boolean | undefined): Promise<ExitCode> {
  const {output, status} = await testRules(shippedCatalogue())
  printResult(json, output, () => [
    t('cli.tested', {cases: output.cases, failed: output.failed.length}),
    ...output.failed.map((failed) => JSON.stringify(failed)),
  ])
  return status
}

async function evaluate(
  id: string | undefined,
  asOf: string | undefined,
  file: string | undefined,
  json: boolean | undefined,
): Promise<ExitCode> {
  if (!file) throw new UsageError('noFacts', {option: '--facts'})
  const input = parse(decodeText(file === '-' ? await buffer(process.stdin) : read(file)))
  const formatMessage = (message: Message) => t(message.key, message.values)
  if (id === undefined) {
    if (!Array.isArray(input)) throw new UsageError('notList', {fields: '{rule, asOf, facts}'})
    const {output, status} = await runEvaluateRuleBatchCommand(shippedCatalogue(), input, formatMessage)
    printResult(json, output, () => output.map(formatEvaluation))
    return status
  }
  const day = readDateOption('--as-of', asOf)
  if (!day) throw new UsageError('incomplete', {command: 'rules eval'})
  const {output, status} = await runEvaluateRuleCommand(
    shippedCatalogue(),
    {rule: id, asOf: day, facts: input},
    formatMessage,
  )
  if ('error' in output) printError(output.error)
  printResult(json, output, () => ('error' in output ? [] : [formatEvaluation(output)]))
  return status
}

const formatEvaluation = (one: CompletedEvaluation | FailedRuleEvaluation): string =>
  'error' in one
    ? `${one.rule}: ${one.error}`
    : `${one.rule}: ${t(`outcome.${toDisplayedOutcome(one.outcome, one.missed)}`)}${one.dueOn ? ` (${one.dueOn})` : ''}`

function read(file: string): Buffer {
  try {
    return readFileSync(file)
  } catch (error) {
    throw new UsageError('unreadable', {file, reason: (error as Error).message})
  }
}

function parse(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch (error) {
    throw new UsageError('notJson', {reason: (error as Error).message})
  }
}
