/** Reads a file with one JSON object in each line, also after a tool such as `jq` has spread each over many lines. */

/** Says what to do with a file that has all its objects in one list. */
export const jsonListProblem =
  "it is one JSON list, but each object must stand alone. Convert it with: jq -c '.[]'";

/**
 * Joins the lines of an object that is printed with indentation. It needs no parser: such an object begins with the
 * line `{`, and its first line without indentation ends it.
 */
export class IndentedJsonJoiner {
  /** The lines so far of an unfinished object, without their indentation. */
  open = '';

  /** Returns the lines that are complete now. All but the joined ones are unchanged. */
  join(lines: readonly string[]): string[] {
    const whole: string[] = [];
    // A string that grows by millions of small pieces takes far more memory than a list.
    let pieces: string[] = [];
    for (const line of lines) {
      if (this.open !== '') {
        if (/^\s/.test(line)) {
          pieces.push(line.trimStart() || ' ');
          continue;
        }
        const isEnd = line.startsWith('}');
        whole.push(this.end() + pieces.join('') + (isEnd ? line : ''));
        pieces = [];
        if (isEnd) continue;
      }
      if (line === '{') this.open = line;
      else whole.push(line);
    }
    this.open += pieces.join('');
    return whole;
  }

  /** Returns the unfinished object, and forgets it. */
  end(): string {
    const { open } = this;
    this.open = '';
    return open;
  }
}
