// The entry point of `npm run soak [-- --faults 50]`. See docs/operating/cluster.md for what the soak test does and
// requires.
import {parseArgs} from 'node:util'
import {hasGalera, startGaleraCluster} from '../../support/databases/servers/galera.ts'
import {runSoakTest} from './soak.ts'

const longestMs = 15_000
const say = (line: string) => void process.stdout.write(`${line}\n`)
const faults = Number(parseArgs({options: {faults: {type: 'string', default: '50'}}}).values.faults)
if (!hasGalera || !Number.isInteger(faults) || faults < 1) {
  say(hasGalera ? '--faults takes a number, such as 50' : 'First: apt-get install mariadb-server galera-4 rsync lsof')
  process.exit(2)
}
// Exit explicitly on signals, so that the exit handlers stop the database servers.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1))

const {problems, figures, times} = await runSoakTest(await startGaleraCluster(), faults, (line) =>
  say(`${new Date().toISOString().slice(11, 19)} ${line}`),
)
const late = times.filter((ms) => ms > longestMs).length
if (late > 0) problems.push(`${late} requests took more than ${longestMs} ms`)
const within = (share: number) => Math.round(times[Math.ceil(share * times.length) - 1] ?? 0)
say(
  `\n${times.length} requests: half within ${within(0.5)} ms, 99 % within ${within(0.99)} ms, all within ${within(1)} ms`,
)
for (const [name, count] of figures) say(`${name}: ${count}`)
say([`\n${problems.length} problems`, ...problems].join('\n'))
process.exit(problems.length > 0 ? 1 : 0)
