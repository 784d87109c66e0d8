import {readFile} from 'node:fs/promises'
import {switchToCurrentEncryptionKeys} from '#modules/personnel'
import {type Command, printResult, readArgs, t, UsageError, withDeps} from './command.ts'

export const keysCommand: Command = {
  usage: {'keys renew [OFFICIALS.xlsx]': 'keys'},
  async run([verb, ...args]) {
    const {positionals, values} = readArgs(args, {})
    const [file, ...rest] = positionals
    if (verb !== 'renew') throw new UsageError('incomplete', {command: 'keys'})
    if (rest.length > 0) throw new UsageError('tooMany', {said: rest.join(' ')})
    const bytes = file === undefined ? null : await readFile(file).catch(() => null)
    if (file !== undefined && !bytes) throw new UsageError('noFile', {file})
    const summary = await withDeps((deps, caller) => switchToCurrentEncryptionKeys(deps, caller, bytes), {
      confirmed: false,
    })
    printResult(values.json, summary, () => [t('backup.keysRenewed', summary)])
    return 0
  },
}
