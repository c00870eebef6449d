/** Runs all rule checks on each call of one run. */
import { judgeRules, type BrokenRule, type JudgeRuleId } from '../rules.ts';
import type { StageNumber } from '../run-schema.ts';
import type { RunTiming } from '../run-timing.ts';
import type { CheckedFileCall, ReportViolation } from './checked-call.ts';
import { CommitChecks } from './commits.ts';
import { ElectionChecks } from './elections.ts';
import { checkFirstStage } from './first-stage.ts';
import { LogChecks } from './log.ts';
import { checkRoleOfSender, checkTermRules } from './terms.ts';
import { TimerChecks } from './timers.ts';

/** Thrown when a file breaks a rule, to end the run. */
export class BrokenRuleError extends Error {
  readonly broken: BrokenRule;

  constructor(broken: BrokenRule) {
    super(broken.sentence);
    this.broken = broken;
  }
}

/** @param sentence says what happened. Unless `replica` is `null`, its name is put in front as the subject. */
export const brokenRuleError = (
  rule: JudgeRuleId,
  replica: number | null,
  sentence: string,
): BrokenRuleError =>
  new BrokenRuleError({
    rule,
    replica,
    sentence: replica === null ? sentence : `S${replica} ${sentence}`,
    line: null,
  });

interface Checks {
  readonly timers: TimerChecks;
  readonly elections: ElectionChecks;
  readonly log: LogChecks;
  readonly commits: CommitChecks;
}

export class RuleMonitor {
  readonly #stage: StageNumber;
  readonly #checks: Checks;

  private constructor(stage: StageNumber, checks: Checks) {
    this.#stage = stage;
    this.#checks = checks;
  }

  static forRun(ids: readonly number[], stage: StageNumber, timing: RunTiming): RuleMonitor {
    const log = new LogChecks();
    return new RuleMonitor(stage, {
      timers: new TimerChecks(ids, stage, timing),
      elections: new ElectionChecks(ids, stage),
      log,
      commits: new CommitChecks(ids, log),
    });
  }

  /** Returns an independent copy, with the state of all checks. */
  fork(): RuleMonitor {
    const { timers, elections, commits } = this.#checks;
    const log = this.#checks.log.fork();
    return new RuleMonitor(this.#stage, {
      timers: timers.fork(),
      elections: elections.fork(),
      log,
      commits: commits.fork(log),
    });
  }

  get timers(): TimerChecks {
    return this.#checks.timers;
  }

  /**
   * Runs all rule checks on one call of the student's file.
   * @throws BrokenRuleError for the first broken rule of this stage or an earlier one
   */
  check(call: CheckedFileCall): void {
    const report: ReportViolation = (rule, sentence) => {
      if (judgeRules[rule].stage <= this.#stage) throw brokenRuleError(rule, call.id, sentence);
    };
    checkTermRules(call, report);
    const { log, elections, commits, timers } = this.#checks;
    log.check(call, report);
    elections.check(call, report);
    // A broken election rule says more, such as for a candidate that leads in the call in which it asks for votes.
    checkRoleOfSender(call, report);
    commits.check(call, report);
    timers.check(call, report);
    if (this.#stage === 1) checkFirstStage(call, report);
  }
}
