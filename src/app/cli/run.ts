import {ConfigError, cliCommand, demoCommand, langs} from '#core'
import {Refusal} from '#lib'
import {assertGregorianClock} from '#services/health'
import {type Command, type ExitCode, formatRefusalLines, printError, t, UsageError} from './command.ts'
import {commands} from './commands.ts'

// Make every file that a command creates readable only by the current user.
process.umask(0o077)
process.exitCode = await main(process.argv.slice(2))

async function main([name, ...args]: string[]): Promise<ExitCode> {
  if (name === undefined || name === '--help' || name === 'help') {
    const demos = langs.flatMap((lang) => [demoCommand(lang), `      ${t(`cli.demo.${lang}`)}`])
    process.stdout.write(`${[...formatUsage(Object.values(commands)), '', ...demos].join('\n')}\n`)
    return name === undefined ? 2 : 0
  }
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined
  if (!command) return reportUsageError(t('cli.wrong.noCommand', {name}), Object.values(commands))
  if (args.includes('--help')) {
    process.stdout.write(`${formatUsage([command]).join('\n')}\n`)
    return 0
  }
  try {
    assertGregorianClock(t)
    return await command.run(args)
  } catch (error) {
    return reportError(error, command)
  }
}

function reportError(error: unknown, command: Command): ExitCode {
  if (error instanceof UsageError) return reportUsageError(error.message, [command])
  if (error instanceof ConfigError) for (const line of error.wrong) printError(line)
  else if (error instanceof Refusal) for (const line of formatRefusalLines(error)) printError(line)
  else printError((error as Error).message || String(error))
  return error instanceof ConfigError ? 2 : 1
}

function reportUsageError(why: string, known: Command[]): ExitCode {
  printError(why)
  for (const line of formatUsage(known)) printError(line)
  return 2
}

function formatUsage(known: Command[]): string[] {
  const usages = known.flatMap(({usage}) => Object.entries(usage))
  const start = `${t('cli.usage')}: ${cliCommand} <${t('cli.command')}> [--json]`
  return [start, ...usages.flatMap(([line, does]) => [`  ${line}`, `      ${t(`cli.does.${does}`)}`])]
}
