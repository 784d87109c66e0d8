import {readFile} from 'node:fs/promises'
import {adoptNewKeys} from '#modules/personnel'
import {answer, type Command, readArgs, t, WrongUse, withDeps} from './command.ts'

export const keys: Command = {
  usage: {'keys renew [OFFICIALS.xlsx]': 'keys'},
  async run([verb, ...args]) {
    const {positionals, values} = readArgs(args, {})
    const [file, ...rest] = positionals
    if (verb !== 'renew') throw new WrongUse('incomplete', {command: 'keys'})
    if (rest.length > 0) throw new WrongUse('tooMany', {said: rest.join(' ')})
    const bytes = file === undefined ? null : await readFile(file).catch(() => null)
    if (file !== undefined && !bytes) throw new WrongUse('noFile', {file})
    const summary = await withDeps((deps, caller) => adoptNewKeys(deps, caller, bytes), {confirmed: false})
    answer(values.json, summary, () => [t('backup.keysRenewed', summary)])
    return 0
  },
}
