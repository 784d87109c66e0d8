import {execFileSync} from 'node:child_process'
import {tempFolder} from './folder.ts'

/** The environment without Git's variables, which inside a Git hook would point to the developer's own repository. */
const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_')))
const env = {...inherited, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1'}

export const git = (cwd: string, ...args: string[]): string =>
  execFileSync('git', args, {cwd, env, encoding: 'utf8', stdio: 'pipe'})

/**
 * Creates a temporary Git repository with one commit, which holds the folder's current files including uncommitted
 * changes. Returns the repository's path.
 */
export function createGitSnapshot(folder: string): string {
  const repository = tempFolder()
  git(repository, 'init', '--bare')
  const settings = ['user.name=test', 'user.email=test@example.com', 'gc.auto=0', 'maintenance.auto=false']
  const options = [`--git-dir=${repository}`, '--work-tree=.', ...settings.flatMap((each) => ['-c', each])]
  git(folder, ...options, 'add', '--all')
  git(folder, ...options, 'commit', '--quiet', '--message=Snapshot')
  return repository
}
