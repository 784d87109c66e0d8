import {ConfigError, cliCommand, demoCommand, langs} from '#core'
import {Refusal} from '#lib'
import {refuseBuddhistClock} from '#services/health'
import {type Command, type Exit, printError, refusalLines, t, WrongUse} from './command.ts'
import {commands} from './commands.ts'

// Make every file that a command creates readable only by the current user.
process.umask(0o077)
process.exitCode = await main(process.argv.slice(2))

async function main([name, ...args]: string[]): Promise<Exit> {
  if (name === undefined || name === '--help' || name === 'help') {
    const demos = langs.flatMap((lang) => [demoCommand(lang), `      ${t(`cli.demo.${lang}`)}`])
    process.stdout.write(`${[...usageOf(Object.values(commands)), '', ...demos].join('\n')}\n`)
    return name === undefined ? 2 : 0
  }
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined
  if (!command) return wrong(t('cli.wrong.noCommand', {name}), Object.values(commands))
  if (args.includes('--help')) {
    process.stdout.write(`${usageOf([command]).join('\n')}\n`)
    return 0
  }
  try {
    refuseBuddhistClock(t)
    return await command.run(args)
  } catch (error) {
    return reportError(error, command)
  }
}

function reportError(error: unknown, command: Command): Exit {
  if (error instanceof WrongUse) return wrong(error.message, [command])
  if (error instanceof ConfigError) for (const line of error.wrong) printError(line)
  else if (error instanceof Refusal) for (const line of refusalLines(error)) printError(line)
  else printError((error as Error).message || String(error))
  return error instanceof ConfigError ? 2 : 1
}

function wrong(why: string, known: Command[]): Exit {
  printError(why)
  for (const line of usageOf(known)) printError(line)
  return 2
}

function usageOf(known: Command[]): string[] {
  const usages = known.flatMap(({usage}) => Object.entries(usage))
  const start = `${t('cli.usage')}: ${cliCommand} <${t('cli.command')}> [--json]`
  return [start, ...usages.flatMap(([line, does]) => [`  ${line}`, `      ${t(`cli.does.${does}`)}`])]
}
